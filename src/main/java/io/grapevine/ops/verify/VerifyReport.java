package io.grapevine.ops.verify;

import java.util.List;

/**
 * What a comparison of all members has found.
 *
 * @param entries how many entries were compared
 * @param logged how many of them were compared with the log of writes, too
 * @param findings entries that are not the same everywhere, or not what was written
 * @param more whether there are further ones
 * @param answered the members that took part until the end
 * @param unanswered those that are gone, or did not answer
 */
public record VerifyReport(long entries, long logged, List<Finding> findings, boolean more, List<String> answered, List<String> unanswered) {}
