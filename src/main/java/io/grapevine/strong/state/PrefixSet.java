package io.grapevine.strong.state;

import io.grapevine.strong.wire.Input;
import io.grapevine.strong.wire.Output;
import java.util.List;
import java.util.stream.Stream;

/**
 * The prefixes that are in force. They are part of the replicated state, so all nodes agree on them, whatever their configs say.
 *
 * @param active those whose keys are strong
 * @param frozen those whose merged keys are being taken over. No node writes to them
 */
public record PrefixSet(List<String> active, List<String> frozen) {

    static final PrefixSet NONE = new PrefixSet(List.of(), List.of());

    /**
     * The encoding has a timestamp behind each active prefix. Build d1f46f1d ends the merged entries of the prefix up
     * to that timestamp, even if it is behind in the log. This value makes it end none.
     */
    private static final long NO_TIMESTAMP = 0;

    public PrefixSet {
        active = List.copyOf(active);
        frozen = List.copyOf(frozen);
    }

    static PrefixSet read(Input in) {
        return new PrefixSet(in.list(PrefixSet::readActive), in.texts());
    }

    private static String readActive(Input in) {
        String text = in.text();
        in.i64();
        return text;
    }

    public void write(Output out) {
        out.list(active, (String prefix, Output to) -> to.text(prefix).i64(NO_TIMESTAMP)).texts(frozen);
    }

    /** The active and the frozen ones. */
    public List<String> texts() {
        return Stream.concat(active.stream(), frozen.stream()).toList();
    }
}
