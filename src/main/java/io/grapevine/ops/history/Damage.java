package io.grapevine.ops.history;

/**
 * The first place at which a log is not what was signed.
 *
 * @param file its path in the directory of the log
 * @param offset the byte in that file; where only the hash of a record is known, the first byte of the record
 * @param what what is wrong there, for people
 */
public record Damage(String file, long offset, String what) {}
