package io.grapevine.caspaxos;

import io.grapevine.atomic.Operation;
import io.grapevine.atomic.Outcome;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One piece of work on a register, and who hears how it has ended. */
final class Call {

    private final @Nullable Operation operation;
    private final Consumer<Call> onEnd;
    private @Nullable Outcome outcome;
    private @Nullable Register register;

    /** @param operation null to seal the register */
    Call(@Nullable Operation operation, Consumer<Call> onEnd) {
        this.operation = operation;
        this.onEnd = onEnd;
    }

    @Nullable Operation operation() {
        return operation;
    }

    /** Null as long as it runs. */
    @Nullable Outcome outcome() {
        return outcome;
    }

    /** The register as the voters have decided on it; null if they have not. */
    @Nullable Register register() {
        return register;
    }

    void end(Outcome how, @Nullable Register decided) {
        outcome = how;
        register = decided;
    }

    /** Tells the caller. To be called once, when it has ended. */
    void wake() {
        onEnd.accept(this);
    }
}
