package io.grapevine.redis.command;

import io.grapevine.redis.resp.Request;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** The arguments of a command as the slow log and MONITOR show them: shortened, and without secrets. */
final class ShownArguments {

    private static final String REDACTED = "(redacted)";

    private ShownArguments() {}

    /**
     * @param maxCount how many are shown, the name included. The last one then says how many are left out
     * @param maxBytes how much of each is shown
     */
    static List<byte[]> of(Request request, int maxCount, int maxBytes) {
        List<byte[]> arguments = new ArrayList<>();
        int firstSecret = firstSecret(request);
        for (int i = 0; i < Math.min(request.count(), maxCount); i++) {
            if (i == maxCount - 1 && request.count() > maxCount) {
                arguments.add(ascii("... (" + (request.count() - i) + " more arguments)"));
            } else {
                arguments.add(i >= firstSecret ? ascii(REDACTED) : shortened(request, i, maxBytes));
            }
        }
        return arguments;
    }

    /** From which argument on a request may have a password, also one that the node refuses. */
    private static int firstSecret(Request request) {
        if (request.is(0, "auth") || request.is(0, "migrate")) {
            return 1;
        } else if (request.is(0, "hello")) {
            return 2;
        }
        boolean setsSomething = request.count() > 1 && (request.is(0, "config") && request.is(1, "set") || request.is(0, "acl") && request.is(1, "setuser"));
        return setsSomething ? 3 : Integer.MAX_VALUE;
    }

    private static byte[] shortened(Request request, int index, int maxBytes) {
        int moreBytes = request.length(index) - maxBytes;
        if (moreBytes <= 0) {
            return request.copy(index);
        }
        ByteArrayOutputStream shown = new ByteArrayOutputStream(maxBytes + 32);
        for (int i = 0; i < maxBytes; i++) {
            shown.write(request.byteAt(index, i));
        }
        shown.writeBytes(ascii("... (" + moreBytes + " more bytes)"));
        return shown.toByteArray();
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
