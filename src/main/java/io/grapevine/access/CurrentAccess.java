package io.grapevine.access;

import org.jspecify.annotations.Nullable;

/**
 * The {@link AccessControl} that is in force. A reload of the config replaces it, so interfaces ask for it again for each request. Thread-safe.
 *
 * <p>A node without tokens and limits has none in force, and its requests skip all checks.
 */
public final class CurrentAccess implements AutoCloseable {

    private volatile AccessControl control;
    private volatile @Nullable AccessControl enforced;

    public CurrentAccess(AccessControl control) {
        this.control = control;
        this.enforced = control.restricts() ? control : null;
    }

    /** @param control null if everybody may do everything, as often as they like */
    public static CurrentAccess of(@Nullable AccessControl control) {
        return new CurrentAccess(control == null ? new AccessControl(null, LimitSettings.NONE, "", TimeSource.SYSTEM) : control);
    }

    /** Null if everybody may do everything, as often as they like. */
    public @Nullable AccessControl enforced() {
        return enforced;
    }

    /** The current one, even if it restricts nothing. */
    public AccessControl control() {
        return control;
    }

    /**
     * Puts other tokens and limits in force. All callers that were looked up before stop being {@linkplain Caller#isCurrent current}. Blocks.
     *
     * @param settings null if everybody may do everything
     * @throws InvalidAccessException if a file is missing, or has no secret or key. Then nothing has changed
     */
    public synchronized void replace(@Nullable AccessSettings settings, LimitSettings limits) throws InvalidAccessException {
        AccessControl previous = control;
        AccessControl next = previous.successor(settings, limits);
        control = next;
        enforced = next.restricts() ? next : null;
        previous.retire();
    }

    @Override
    public synchronized void close() {
        control.close();
    }
}
