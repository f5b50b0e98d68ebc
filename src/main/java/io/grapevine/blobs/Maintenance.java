package io.grapevine.blobs;

import io.grapevine.base.Origin;
import io.grapevine.base.Reason;
import io.grapevine.blobs.CleanupRule.Verdict;
import io.grapevine.blobs.RepairPlan.Repair;
import io.grapevine.crdt.Dot;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a node does for blobs without being asked: it rebuilds lost columns, deletes columns that nobody needs, and checks random pieces. It does so in rounds, one
 * step after the other.
 *
 * <p>Used on one event loop.
 */
final class Maintenance {

    /** After this time a round begins no more steps, and the next one looks again what is to be done. */
    private static final long ROUND_NANOS = TimeUnit.MINUTES.toNanos(1);
    /** How many blobs a round checks, with one piece of each column. */
    private static final int CHECKED_BLOBS = 4;
    /** How many pieces another holder has to return before this node deletes its own copy of a column. */
    private static final int PROOFS = 20;
    private static final Logger LOG = LoggerFactory.getLogger(Maintenance.class);

    private final MaintainedNode node;
    private final Placement placement;
    private final BlobCounters counters;
    private final RandomGenerator random;
    private final HoldingTimes<String> away = new HoldingTimes<>();
    private final HoldingTimes<ColumnId> unassigned = new HoldingTimes<>();
    /** The dots that are stored with the columns, as far as they were read or written. */
    private Map<ColumnId, Dot> manifests = new HashMap<>();
    private long untilNanos;
    private boolean failureReported;

    Maintenance(MaintainedNode node, Placement placement, BlobCounters counters, RandomGenerator random) {
        this.node = node;
        this.placement = placement;
        this.counters = counters;
        this.random = random;
    }

    /** A column that another node should have in place of this one. */
    private record MovedColumn(Blob blob, ColumnId id) {}

    /** What a round has to do. */
    private static final class Round {
        final List<Repair> repairs = new ArrayList<>();
        final List<MovedColumn> moved = new ArrayList<>();
        final List<Blob> checks = new ArrayList<>();
        /** The blobs of which this node has columns. */
        final Map<Origin, Blob> own = new HashMap<>();
        int mine;
        int missing;
    }

    /** Does one round. To be called about once a minute, and not before the last round has ended. */
    Future<Void> round() {
        if (!node.isReady()) {
            return Future.succeededFuture();
        }
        untilNanos = node.nanos() + ROUND_NANOS;
        failureReported = false;
        return node.work(this::plan).compose(round -> forEach(round.checks, this::check)
                .compose(done -> forEach(round.repairs, this::repair))
                .compose(done -> forEach(round.moved, this::deleteMoved)));
    }

    /** Does one step after the other, also if some fail. */
    private <T> Future<Void> forEach(List<T> items, Function<T, Future<?>> step) {
        Promise<Void> done = Promise.promise();
        next(items, 0, step, done);
        return done.future();
    }

    private <T> void next(List<T> items, int index, Function<T, Future<?>> step, Promise<Void> done) {
        if (index == items.size() || node.nanos() >= untilNanos) {
            done.complete();
        } else {
            // Also if a step throws something. Otherwise there would be no other round.
            Future.succeededFuture(items.get(index)).compose(item -> step.apply(item).mapEmpty()).onComplete(ended -> next(items, index + 1, step, done));
        }
    }

    // ---- what is to be done

    private Round plan() throws IOException {
        Round round = new Round();
        away.begin(node.nanos());
        unassigned.begin(node.nanos());
        List<Keeper> keepers = node.keepers();
        RepairPlan repairs = new RepairPlan(placement, node, away, keepers);
        List<Column> columns = node.columns();
        Set<Origin> uploads = new HashSet<>();
        columns.forEach(column -> uploads.add(column.id().upload()));
        Map<Origin, Dot> dots = new HashMap<>();
        node.blobs((blob, dot) -> {
            round.repairs.addAll(repairs.repairs(blob));
            Origin upload = blob.manifest().upload();
            if (uploads.contains(upload)) {
                round.own.put(upload, blob);
                dots.put(upload, dot);
            }
            if (isFirst(blob.manifest(), keepers)) {
                sample(round, blob);
                round.missing += (int) blob.manifest().holders().stream().filter(holder -> Keepers.named(keepers, holder) == null).count();
            }
        });
        counters.setMissingParts(round.missing);
        cleanUp(round, columns, dots, keepers);
        return round;
    }

    /** Whether this node is the first holder that is there. So one node counts and checks each blob. */
    private static boolean isFirst(BlobManifest manifest, List<Keeper> keepers) {
        for (String holder : manifest.holders()) {
            Keeper keeper = Keepers.named(keepers, holder);
            if (keeper != null) {
                return keeper.self();
            }
        }
        return false;
    }

    /** Chooses some blobs, each with the same probability. */
    private void sample(Round round, Blob blob) {
        int place = random.nextInt(++round.mine);
        if (round.checks.size() < CHECKED_BLOBS) {
            round.checks.add(blob);
        } else if (place < CHECKED_BLOBS) {
            round.checks.set(place, blob);
        }
    }

    private void cleanUp(Round round, List<Column> columns, Map<Origin, Dot> dots, List<Keeper> keepers) {
        String self = keepers.stream().filter(Keeper::self).map(Keeper::name).findFirst().orElse("");
        boolean complete = node.isComplete();
        Map<ColumnId, Dot> known = manifests;
        manifests = new HashMap<>();
        for (Column column : columns) {
            ColumnId id = column.id();
            try {
                Dot last = noteManifest(id, known, dots.get(id.upload()));
                deleteIfUnneeded(round, id, last, self, complete);
            } catch (IOException e) {
                // One bad file must not keep the node from everything else.
                LOG.warn("The part {} of a blob cannot be cleaned up; it is tried again: {}", id, Reason.of(e));
            }
        }
    }

    /** Stores the dot of the live manifest with a column. Returns the last one that this node has seen; null if there is none. */
    private @Nullable Dot noteManifest(ColumnId id, Map<ColumnId, Dot> known, @Nullable Dot live) throws IOException {
        Dot stored = known.containsKey(id) ? known.get(id) : node.manifest(id);
        if (live != null && !live.equals(stored)) {
            node.setManifest(id, live);
            stored = live;
        }
        if (stored != null) {
            manifests.put(id, stored);
        }
        return stored;
    }

    private void deleteIfUnneeded(Round round, ColumnId id, @Nullable Dot last, String self, boolean complete) throws IOException {
        Blob blob = round.own.get(id.upload());
        BlobManifest manifest = blob == null ? null : blob.manifest();
        if (manifest == null || id.position() >= manifest.columns() || !manifest.holders().get(id.position()).equals(self)) {
            Verdict verdict = CleanupRule.of(id, manifest, last == null ? null : node.state(last), unassigned.nanos(id), complete);
            if (verdict == Verdict.DELETE_IF_MOVED && blob != null) {
                round.moved.add(new MovedColumn(blob, id));
            } else if (verdict == Verdict.DELETE || verdict == Verdict.DELETE_ORPHAN) {
                delete(id, verdict);
            }
        }
    }

    private void delete(ColumnId id, Verdict verdict) throws IOException {
        if (verdict == Verdict.DELETE_ORPHAN) {
            LOG.warn("The part {} of a blob is deleted: for a day, no node has known which blob it belongs to", id);
        }
        node.delete(id);
        counters.deletedParts.increment();
    }

    // ---- doing it

    private Future<?> repair(Repair repair) {
        Blob blob = repair.blob();
        int position = repair.position();
        String to = repair.to().name();
        return node.rebuild(blob, position, repair.to()).compose(rebuilt -> node.work(() ->
                blob.manifest().holders().get(position).equals(to) || node.move(blob, position, to)))
                .onSuccess(moved -> counters.repairedParts.increment())
                .onFailure(e -> {
                    counters.repairFailures.increment();
                    if (!failureReported) {
                        // Others mostly fail for the same reason.
                        failureReported = true;
                        LOG.warn("Part {} of the blob {} could not be rebuilt on {}; it is tried again: {}", position, blob.key(), to, Reason.of(e));
                    }
                });
    }

    private Future<?> deleteMoved(MovedColumn moved) {
        return node.check(moved.blob, PROOFS).compose(result -> node.work(() -> {
            ColumnCheck proof = result.parts().get(moved.id.position());
            // The part of an empty blob has no pieces that could be asked for, or lost.
            if (proof.problem() == null) {
                delete(moved.id, Verdict.DELETE_IF_MOVED);
            }
            return null;
        }));
    }

    private Future<?> check(Blob blob) {
        return node.check(blob, 1).onSuccess(result -> {
            for (ColumnCheck part : result.parts()) {
                counters.checkedParts.increment();
                if (part.problem() != null) {
                    counters.failedChecks.increment();
                }
            }
        });
    }
}
