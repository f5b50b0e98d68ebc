package io.grapevine.redis.resp;

import java.nio.ByteBuffer;

/** Checks that a buffer consists of complete commands, before a {@link CommandReader} lets the first one run. It skips the arguments and copies nothing. */
public final class CommandFraming {

    private CommandFraming() {}

    /**
     * Consumes the buffer, and returns the number of commands in it.
     *
     * @throws ProtocolException unless each command is a non-empty array of bulk strings
     */
    public static int count(ByteBuffer commands) throws ProtocolException {
        int count = 0;
        for (; commands.hasRemaining(); count++) {
            for (int left = readLength(commands, '*', 1, CommandReader.MAX_ARGUMENTS); left > 0; left--) {
                int length = readLength(commands, '$', 0, CommandReader.MAX_ANNOUNCED_BYTES);
                commands.position(commands.position() + Math.min(length, commands.remaining()));
                expect(commands, '\r');
                expect(commands, '\n');
            }
        }
        return count;
    }

    private static int readLength(ByteBuffer in, char marker, int min, int max) throws ProtocolException {
        expect(in, marker);
        long length = 0;
        int digits = 0;
        for (; digits < 10 && in.hasRemaining() && in.get(in.position()) >= '0' && in.get(in.position()) <= '9'; digits++) {
            length = 10 * length + in.get() - '0';
        }
        if (digits == 0 || length < min || length > max) {
            throw new ProtocolException("Protocol error: invalid length before offset " + in.position() + "; allowed: " + min + " to " + max);
        }
        expect(in, '\r');
        expect(in, '\n');
        return (int) length;
    }

    private static void expect(ByteBuffer in, char wanted) throws ProtocolException {
        int offset = in.position();
        if (!in.hasRemaining() || in.get() != wanted) {
            throw new ProtocolException("Protocol error: expected byte " + (int) wanted + " at offset " + offset);
        }
    }
}
