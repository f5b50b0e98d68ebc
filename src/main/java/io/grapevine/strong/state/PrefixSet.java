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
public record PrefixSet(List<Active> active, List<String> frozen) {

    static final PrefixSet NONE = new PrefixSet(List.of(), List.of());

    /** @param clock a timestamp above those of all merged entries that were taken over, and below those of all strong entries with this prefix */
    public record Active(String text, long clock) {}

    public PrefixSet {
        active = List.copyOf(active);
        frozen = List.copyOf(frozen);
    }

    static PrefixSet read(Input in) {
        return new PrefixSet(in.list(from -> new Active(from.text(), from.i64())), in.texts());
    }

    public void write(Output out) {
        out.list(active, (Active prefix, Output to) -> to.text(prefix.text).i64(prefix.clock)).texts(frozen);
    }

    public List<String> activeTexts() {
        return active.stream().map(Active::text).toList();
    }

    /** The active and the frozen ones. */
    public List<String> texts() {
        return Stream.concat(activeTexts().stream(), frozen.stream()).toList();
    }
}
