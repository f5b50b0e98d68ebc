package io.grapevine.transfer;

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

    static ValuePart of(String command, Object... arguments) {
        return new ValuePart(List.of(command.split(" ", -1)), Arrays.asList(arguments), List.of());
    }

    /** Whether one command can take the arguments of several such parts. */
    boolean isElement() {
        return List.of("HSET", "SADD", "ZADD", "RPUSH").contains(command.get(0));
    }

    /** Whether its place among the other parts matters. */
    boolean isOrdered() {
        return command.get(0).equals("RPUSH");
    }
}
