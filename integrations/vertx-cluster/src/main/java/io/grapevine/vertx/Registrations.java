package io.grapevine.vertx;

import io.grapevine.cache.CacheEntry;
import io.grapevine.cache.Member;
import io.grapevine.cache.Members;
import io.grapevine.cache.WriteResult;
import io.vertx.core.spi.cluster.RegistrationInfo;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The consumers of the event bus. Each node writes its own ones, in one entry for each address, so that no two nodes write the same entry.
 * One value for all nodes would lose one of two consumers that come at the same moment.
 *
 * <p>Others look only for entries of members that live. So what a dead node has left behind does no harm, and is there again if the node was only cut off.
 */
final class Registrations {

    /** Those of this node at one address. */
    private static final class Own {
        private final Set<RegistrationInfo> all = new LinkedHashSet<>();
        /** Without those that only this node may use. */
        private int sharedCount;
        /** Whether the others are not to know of them any more. */
        private boolean handedOver;
    }

    private final SharedEntries entries;
    private final Names names;
    private final Members members;
    private final Identity identity;
    /** Changed, and written to the cache, only while the map holds the lock of the address. */
    private final Map<String, Own> own = new ConcurrentHashMap<>();

    Registrations(SharedEntries entries, Names names, Members members, Identity identity) {
        this.entries = entries;
        this.names = names;
        this.members = members;
        this.identity = identity;
    }

    /** Completes when all living members know of the consumer. */
    CompletionStage<@Nullable Void> add(String address, RegistrationInfo added) {
        AtomicReference<@Nullable CompletionStage<WriteResult>> written = new AtomicReference<>();
        own.compute(address, (same, known) -> {
            Own now = known == null ? new Own() : known;
            if (now.all.add(added) && !added.localOnly()) {
                now.sharedCount++;
                written.set(write(address, now));
            }
            return now;
        });
        return everywhere(written.get());
    }

    /** Completes when no living member takes the consumer for one that is there. */
    CompletionStage<@Nullable Void> remove(String address, RegistrationInfo removed) {
        AtomicReference<@Nullable CompletionStage<WriteResult>> written = new AtomicReference<>();
        own.computeIfPresent(address, (same, now) -> {
            if (now.all.remove(removed) && !removed.localOnly()) {
                now.sharedCount--;
                written.set(write(address, now));
            }
            return now.all.isEmpty() ? null : now;
        });
        return everywhere(written.get());
    }

    private CompletionStage<@Nullable Void> everywhere(@Nullable CompletionStage<WriteResult> written) {
        return written == null ? CompletableFuture.completedFuture(null) : entries.everywhere(written);
    }

    /**
     * Lets other nodes have the messages to all addresses at which they have consumers, too. Completes when all living members send them there.
     *
     * @return how many addresses these are
     */
    CompletionStage<Integer> handOver() {
        List<CompletableFuture<?>> removals = new ArrayList<>();
        for (String address : own.keySet()) {
            own.computeIfPresent(address, (same, now) -> {
                if (now.sharedCount > 0 && !now.handedOver && !listOthers(address).isEmpty()) {
                    removals.add(everywhere(write(address, 0)).toCompletableFuture());
                    now.handedOver = true;
                }
                return now;
            });
        }
        return CompletableFuture.allOf(removals.toArray(CompletableFuture<?>[]::new)).thenApply(done -> removals.size());
    }

    private @Nullable CompletionStage<WriteResult> write(String address, Own now) {
        return now.handedOver ? null : write(address, now.sharedCount);
    }

    private CompletionStage<WriteResult> write(String address, int count) {
        String key = names.consumers(identity.memberId(), address);
        return count == 0 ? entries.remove(key) : entries.put(key, new Consumers(count, identity.nodeId(), address).text());
    }

    /** Writes again what this node has at an address: somebody has removed it, or there was no room for it. */
    void restore(String address) {
        own.computeIfPresent(address, (same, now) -> {
            if (now.sharedCount > 0 && !now.handedOver && entries.get(names.consumers(identity.memberId(), address)) == null) {
                write(address, now.sharedCount);
            }
            return now;
        });
    }

    void restoreAll() {
        own.keySet().forEach(this::restore);
    }

    /** Removes all of this node. Completes when no living member takes them for there. */
    CompletionStage<@Nullable Void> end() {
        List<CompletableFuture<?>> removals = new ArrayList<>();
        for (String address : own.keySet()) {
            own.computeIfPresent(address, (same, now) -> {
                if (now.sharedCount > 0) {
                    removals.add(everywhere(write(address, 0)).toCompletableFuture());
                }
                return null;
            });
        }
        return CompletableFuture.allOf(removals.toArray(CompletableFuture<?>[]::new));
    }

    /** The consumers at an address, on all nodes that live. */
    List<RegistrationInfo> list(String address) {
        List<RegistrationInfo> all = new ArrayList<>();
        own.computeIfPresent(address, (same, now) -> {
            all.addAll(now.all);
            return now;
        });
        all.addAll(listOthers(address));
        return all;
    }

    private List<RegistrationInfo> listOthers(String address) {
        List<RegistrationInfo> all = new ArrayList<>();
        for (Member member : members.list()) {
            CacheEntry entry = member.id().equals(identity.memberId()) ? null : entries.get(names.consumers(member.id(), address));
            Consumers there = entry == null ? null : Consumers.parse(entry);
            for (int i = 0; there != null && i < there.count(); i++) {
                all.add(new RegistrationInfo(there.nodeId(), i, false));
            }
        }
        return all;
    }
}
