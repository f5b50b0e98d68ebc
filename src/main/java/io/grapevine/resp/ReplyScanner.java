package io.grapevine.resp;

/** Finds the ends of well-formed replies in RESP2 or RESP3, such as those that {@link Reply} has written on another node. */
public final class ReplyScanner {

    private ReplyScanner() {}

    /** Returns the position after the reply that begins at {@code start}, including all of its elements. */
    public static int end(byte[] replies, int start) {
        int at = start;
        for (long open = 1; open > 0; open--) {
            int line = at;
            while (replies[at] != '\n') {
                at++;
            }
            at++;
            switch (replies[line]) {
                case '$', '=' -> at += replies[line + 1] == '-' ? 0 : length(replies, line) + 2;
                case '*', '~', '>' -> open += replies[line + 1] == '-' ? 0 : length(replies, line);
                case '%' -> open += 2L * length(replies, line);
                default -> {
                    // All other types are one line.
                }
            }
        }
        return at;
    }

    private static int length(byte[] replies, int line) {
        int length = 0;
        for (int at = line + 1; replies[at] != '\r'; at++) {
            length = 10 * length + replies[at] - '0';
        }
        return length;
    }
}
