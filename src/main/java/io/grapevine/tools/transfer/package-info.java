/**
 * {@code grapevine import} and {@code grapevine export}: copies keys between a Redis server or a file of one and a Grapevine cluster. It is a client of both sides, and
 * uses no command that managed services forbid.
 *
 * <h2>It copies states, and not commands</h2>
 *
 * <p>{@link ChangeWatch} learns only which keys have changed, and {@link KeyCopier} copies what such a key holds now. That can be repeated at will, so after a lost
 * connection {@link Transfer} compares both sides and copies what differs. One thread does all copying, and takes a key off its list before it reads it, so the
 * last change of a key is never overwritten by an earlier one. The price: a large collection is copied whole for each round in which it has changed.
 *
 * <h2>It deletes only what it was asked to</h2>
 *
 * <p>{@link Databases} limits a transfer to the databases of its URLs, and {@link Deletions} decides which keys in them may go. An error never counts as a missing
 * key, and {@link SourceIdentity} stops the transfer if the source may have lost its data.
 *
 * <h2>Large values travel in parts</h2>
 *
 * <p>Building a collection takes about 160 bytes of heap for each element. A large one is therefore a sequence of {@link ValuePart}s, which {@link PlainReader} and
 * {@link DumpParts} produce, and {@link PlainWriter}, {@link ValueDigest} and {@link ValueSize} consume.
 */
@NullMarked
package io.grapevine.tools.transfer;

import org.jspecify.annotations.NullMarked;
