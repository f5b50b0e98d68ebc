package io.grapevine.redis.scripts;

/** Ends a script that uses a strong key: it is undone, and runs again on the leader. An error, so that the script cannot catch it with {@code pcall}. */
public final class ScriptMoves extends Error {

    private static final long serialVersionUID = 1;

    public ScriptMoves() {
        super("the script uses strong keys", null, false, false);
    }
}
