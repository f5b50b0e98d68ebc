package io.grapevine.caspaxos;

import io.grapevine.atomic.Outcome;
import io.grapevine.caspaxos.Register.Change;
import io.grapevine.caspaxos.Register.Lineage;
import org.jspecify.annotations.Nullable;

/**
 * A change that voters were asked to accept. As long as nobody knows whether a majority did, a later decision may still build on it.
 *
 * @param era the era of the voters
 * @param change names the attempt
 * @param outcome what the client is told if the attempt succeeded
 */
record Attempt(long era, Change change, Outcome outcome) {

    /** Whether what a register holds was built on this attempt. */
    Lineage lineage(VoterSet set, @Nullable Decision base) {
        if (set.era() != era) {
            return Lineage.FORGOTTEN;
        }
        return base instanceof Register register ? register.find(change) : Lineage.NOT_INCLUDED;
    }
}
