package io.grapevine.strong.state;

import io.grapevine.strong.wire.Input;
import io.grapevine.strong.wire.Output;
import io.grapevine.strong.wire.Position;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Where a state of the strong keys comes from: the history that it continues, and the backups that were restored into it. It is part of the replicated state and of
 * every snapshot, so that no backup is applied twice, and no two states of one history are merged.
 *
 * @param id drawn when a history is founded from nothing, and inherited by all later generations; 0 for none
 */
public record Ancestry(long id, List<Source> sources) {

    static final Ancestry NONE = new Ancestry(0, List.of());

    /**
     * A state of a history that was taken from a file.
     *
     * @param cursor the number of the file's last entry that was restored, or {@link #COMPLETE}
     * @param skippedCount how many of its keys were left out
     */
    public record Source(long id, Position position, long cursor, long skippedCount) {

        public static final long COMPLETE = Long.MAX_VALUE;

        public boolean isComplete() {
            return cursor == COMPLETE;
        }
    }

    public Ancestry {
        sources = List.copyOf(sources);
    }

    static Ancestry read(Input in) {
        return new Ancestry(in.i64(), in.list(from -> new Source(from.i64(), Position.read(from), from.i64(), from.i64())));
    }

    public void write(Output out) {
        out.i64(id).list(sources, (Source source, Output to) -> {
            source.position.write(to.i64(source.id));
            to.i64(source.cursor).i64(source.skippedCount);
        });
    }

    /** This ancestry, or one with the given id if it has none. */
    Ancestry orElse(long otherId) {
        return id == 0 ? new Ancestry(otherId, sources) : this;
    }

    public @Nullable Source source(long history) {
        return sources.stream().filter(source -> source.id == history).findFirst().orElse(null);
    }

    /** Replaces the source of the same history, if there is one. */
    public Ancestry with(Source added) {
        List<Source> all = new ArrayList<>(sources);
        all.removeIf(source -> source.id == added.id);
        all.add(added);
        return new Ancestry(id, all);
    }

    /** Where the restore of a file goes on; null if it is complete, or another state of one of the file's histories is here already. */
    public @Nullable Source progressOf(Ancestry file, Position position) {
        Source begun = source(file.id);
        if (begun != null) {
            return begun.position.equals(position) && !begun.isComplete() ? begun : null;
        }
        return file.ids().anyMatch(history -> ids().anyMatch(history::equals)) ? null : new Source(file.id, position, 0, 0);
    }

    public boolean hasIncompleteRestore() {
        return sources.stream().anyMatch(source -> !source.isComplete());
    }

    private Stream<Long> ids() {
        return Stream.concat(Stream.of(id), sources.stream().map(Source::id));
    }
}
