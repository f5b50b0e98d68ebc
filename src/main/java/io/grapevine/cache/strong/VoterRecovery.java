package io.grapevine.cache.strong;

import io.grapevine.strong.Choice;
import io.grapevine.strong.Recovery;
import io.grapevine.strong.Removal;
import io.grapevine.strong.StrongService;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Lets an operator remove voters, force a new generation of strong keys, choose a history, and save an abandoned one. For network interfaces. Thread-safe. */
public final class VoterRecovery {

    private final StrongKeys keys;

    public VoterRecovery(StrongKeys keys) {
        this.keys = keys;
    }

    /** As {@link StrongService#recover}. {@link StrongKeys#view} shows when the new generation has a leader. */
    public Recovery run(boolean isConfirmed) {
        StrongService service = keys.service();
        return service == null ? Recovery.refused("this cluster has no strong keys") : service.recover(isConfirmed);
    }

    /** As {@link StrongService#choose}. */
    public Choice choose(String node, boolean isConfirmed) {
        StrongService service = keys.service();
        return service == null ? new Choice("this cluster has no strong keys", List.of()) : service.choose(node, isConfirmed);
    }

    /** As {@link StrongService#removeVoters}. */
    public Removal remove(List<String> names) {
        StrongService service = keys.service();
        return service == null ? Removal.DONE : service.removeVoters(names);
    }

    /** As {@link StrongService#abandonedCopy}. */
    public byte @Nullable [] abandonedCopy() {
        StrongService service = keys.service();
        return service == null ? null : service.abandonedCopy();
    }
}
