package io.grapevine.redis.scripts;

/** Ends a script that uses a strong key and has written nothing yet: it runs again on the leader. An error, so that the script cannot catch it with {@code pcall}. */
public final class ScriptMoves extends Error {

    private static final long serialVersionUID = 1;

    public ScriptMoves() {
        super("the script uses strong keys", null, false, false);
    }
}
