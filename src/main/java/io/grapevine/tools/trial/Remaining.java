package io.grapevine.tools.trial;

import java.util.List;

/**
 * What a client has left behind, which every node has to show when all is quiet.
 *
 * @param read the command that reads it
 * @param expected the answer; empty for nothing
 */
record Remaining(OwnedKey key, List<String> read, String expected) {}
