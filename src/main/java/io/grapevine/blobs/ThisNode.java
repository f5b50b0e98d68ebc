package io.grapevine.blobs;

import io.grapevine.base.Origin;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.OrMap.State;
import io.grapevine.driver.NodeDriver;
import io.grapevine.protocol.MemberState;
import io.vertx.core.Future;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** This node, for its maintenance and its reads. */
final class ThisNode implements MaintainedNode, ReadingNode {

    private static final int DOT_BYTES = Origin.BYTES + Long.BYTES;

    private final BlobNode node;
    private final NodeDriver driver;
    private final ColumnStore store;
    private final Keepers keepers;
    private final LongSupplier nanos;

    ThisNode(BlobNode node, NodeDriver driver, ColumnStore store, Keepers keepers, LongSupplier nanos) {
        this.node = node;
        this.driver = driver;
        this.store = store;
        this.keepers = keepers;
        this.nanos = nanos;
    }

    @Override
    public long nanos() {
        return nanos.getAsLong();
    }

    @Override
    public boolean isReady() {
        return driver.call((node, now) -> node.view(now).readiness().ready());
    }

    @Override
    public boolean isComplete() {
        return driver.call((node, now) -> !node.roster().isAnyAbsent()
                && node.members().living().stream().allMatch(member -> member.state() == MemberState.ALIVE));
    }

    @Override
    public List<Keeper> keepers() {
        return keepers.now();
    }

    @Override
    public void blobs(BiConsumer<Blob, Dot> visitor) {
        node.manifests().forEach(visitor);
    }

    @Override
    public State state(Dot dot) {
        return driver.call((node, now) -> node.map().dots().state(dot));
    }

    @Override
    public <T> Future<T> work(Callable<T> step) {
        return node.work(step);
    }

    @Override
    public Runnable later(long millis, Runnable step) {
        long timer = node.vertx().setTimer(millis, id -> step.run());
        return () -> node.vertx().cancelTimer(timer);
    }

    @Override
    public Holder holder(Keeper keeper) {
        return node.holder(keeper);
    }

    @Override
    public BlobCounters counters() {
        return node.counters();
    }

    @Override
    public Ledger ledger() {
        return node.ledger();
    }

    @Override
    public HolderScores scores() {
        return node.scores();
    }

    @Override
    public List<Column> columns() {
        return store.columns();
    }

    @Override
    public @Nullable Column column(ColumnId id) {
        return store.column(id);
    }

    @Override
    public @Nullable Dot manifest(ColumnId id) throws IOException {
        byte[] owner = store.owner(id);
        if (owner == null || owner.length != DOT_BYTES) {
            return null;
        }
        ByteBuffer in = ByteBuffer.wrap(owner);
        return new Dot(new Origin(in.getLong(), in.getLong()), in.getLong());
    }

    @Override
    public void setManifest(ColumnId id, Dot dot) throws IOException {
        store.setOwner(id, ByteBuffer.allocate(DOT_BYTES).putLong(dot.origin().high()).putLong(dot.origin().low()).putLong(dot.number()).array());
    }

    @Override
    public void delete(ColumnId id) throws IOException {
        store.delete(id);
    }

    @Override
    public Future<Void> rebuild(Blob blob, int position, Keeper to) {
        return new ColumnRebuild(node, blob.manifest(), position, to, keepers()).run();
    }

    @Override
    public boolean move(Blob blob, int position, String holder) {
        return node.manifests().move(blob, position, holder);
    }

    @Override
    public Future<Availability> check(Blob blob, int samples) {
        return node.check(blob, samples);
    }
}
