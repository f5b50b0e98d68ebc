package io.grapevine.tools.transfer;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;

/**
 * A command that writes one part of a value, such as a field of a hash. All parts in their order make the value.
 *
 * @param command what comes before the key
 * @param arguments what follows the key: bytes, or anything else as its text
 * @param incidental further arguments, which differ between equal values
 */
record ValuePart(List<String> command, List<Object> arguments, List<Object> incidental) {

    @FunctionalInterface
    interface Sink {

        void accept(ValuePart part) throws IOException, KeyRefusal;
    }

    /** Passes the parts of a value to a sink. A missing key has none. */
    @FunctionalInterface
    interface Source {

        void passTo(Sink sink) throws IOException, KeyRefusal;
    }

    static ValuePart of(String command, Object... arguments) {
        return new ValuePart(List.of(command.split(" ", -1)), Arrays.asList(arguments), List.of());
    }

    ValuePart withIncidental(Object... more) {
        return new ValuePart(command, arguments, List.of(more));
    }

    String name() {
        return command.get(0);
    }

    /** The bytes of the user's data in it, without IDs, scores and options. */
    long textBytes() {
        long bytes = 0;
        for (Object argument : arguments) {
            bytes += argument instanceof byte[] text ? text.length : 0;
        }
        return bytes;
    }

    /** Whether one command can take the arguments of several such parts. */
    boolean isElement() {
        return List.of("HSET", "SADD", "ZADD", "RPUSH", "XDEL").contains(name());
    }

    /** Whether its place among the other parts matters. */
    boolean isOrdered() {
        return name().equals("RPUSH");
    }
}
