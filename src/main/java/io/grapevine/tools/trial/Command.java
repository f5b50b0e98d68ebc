package io.grapevine.tools.trial;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * A command that a client sends.
 *
 * @param words its name and arguments, as Redis clients write them
 * @param allowed what the answer can be, for people
 * @param fits whether an answer can be the one to this command. The less other answers fit, the sooner a foreign one is found
 * @param then gets the call when it was answered, or when that is not to be expected any more
 */
record Command(List<String> words, String allowed, Predicate<Reply> fits, Consumer<Call> then) {

    private static final int SHOWN = 90;

    Command {
        words = List.copyOf(words);
    }

    /** A command with only one right answer, of which nothing follows. */
    static Command exactly(Reply answer, String... words) {
        return new Command(List.of(words), answer.toString(), answer::equals, call -> {});
    }

    String name() {
        return words.get(0);
    }

    @Override
    public String toString() {
        String full = String.join(" ", words);
        return full.length() <= SHOWN ? full : full.substring(0, SHOWN) + "…";
    }
}
