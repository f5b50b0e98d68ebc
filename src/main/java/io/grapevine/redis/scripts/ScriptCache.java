package io.grapevine.redis.scripts;

import io.grapevine.cache.SmallHeap;
import io.grapevine.cache.redis.SharedScripts;
import io.grapevine.redis.command.Command;
import io.grapevine.redis.command.CommandFlag;
import io.grapevine.redis.lua.LuaSandbox;
import io.grapevine.redis.lua.ScriptException;
import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.resp.Request;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The scripts that clients have sent to this node, or loaded at any node, by the hash of their text. Shared by all event loops. */
public final class ScriptCache {

    /** The text of one script. Compiled, it takes about ten times as much. */
    static final int MAX_SCRIPT_BYTES = 65_536;
    private static final long MAX_BYTES = Math.max(MAX_SCRIPT_BYTES, SmallHeap.limit(SharedScripts.MAX_BYTES));

    private final SharedScripts shared;
    /** Has the limits of the shared ones, or less on a small heap. The least recently used one comes first. */
    private final Map<String, Script> scripts = new LinkedHashMap<>(16, 0.75f, true);
    private long bytes;

    public ScriptCache(SharedScripts shared) {
        this.shared = shared;
    }

    /** Returns a script, compiled now if it was loaded at another node; null if there is none. */
    @Nullable Script find(String hash) throws CommandException {
        Script known = compiled(hash);
        byte[] source = known == null ? shared.text(hash) : null;
        return source == null ? known : compile(source);
    }

    private synchronized @Nullable Script compiled(String hash) {
        return scripts.get(hash);
    }

    /** Whether a script is there. This does not count as a use. */
    synchronized boolean has(String hash) {
        return scripts.containsKey(hash) || shared.text(hash) != null;
    }

    /** The script that an {@code EVALSHA} names; null for other commands, and if this node does not have it. */
    public @Nullable Script named(Command command, Request request) {
        try {
            return namesHash(command) && request.count() > 1 && request.length(1) == Sha1.HEX_LENGTH ? find(request.keyword(1)) : null;
        } catch (CommandException e) {
            // A node of another release has loaded it, and this one cannot compile it.
            return null;
        }
    }

    /** Whether a command is an {@code EVALSHA} of a script that this node does not have. */
    public boolean lacks(Command command, Request request) {
        return namesHash(command) && named(command, request) == null;
    }

    private static boolean namesHash(Command command) {
        return command.has(CommandFlag.BY_HASH);
    }

    /** A command for another server, which may not know the script that {@code EVALSHA} names: with its text, if that is here. */
    public Request withText(Command command, Request request) {
        Script script = named(command, request);
        return script == null ? request : script.inlinedInto(command, request);
    }

    /**
     * Called before another node runs a script command for a client of this one, so that both kinds of keys know the same scripts here.
     *
     * @return false if it names a script that this node does not know
     */
    public boolean remember(Command command, Request request) throws CommandException {
        if (namesHash(command)) {
            return named(command, request) != null;
        }
        if (!command.callsFunction()) {
            compile(request.copy(1));
        }
        return true;
    }

    public synchronized int size() {
        return scripts.size();
    }

    /** Forgets all scripts. Other nodes keep those that they have compiled. */
    void clear() {
        shared.clear();
        synchronized (this) {
            scripts.clear();
            bytes = 0;
        }
    }

    /**
     * Makes a script known to all nodes, and returns its hash.
     *
     * @param mayDisplace whether the scripts of other clients may be removed for it. If not, and room is short, only this node keeps it
     */
    String load(byte[] source, boolean mayDisplace) throws CommandException {
        String hash = compile(source).hash();
        if (mayDisplace || shared.hasSpareRoom(source.length)) {
            shared.add(hash, source);
        }
        return hash;
    }

    /** Returns a script, compiled now if the cache lacks it. */
    Script compile(byte[] source) throws CommandException {
        String hash = Sha1.hex(source);
        Script known = compiled(hash);
        if (known != null) {
            return known;
        }
        if (source.length > MAX_SCRIPT_BYTES) {
            throw new CommandException("ERR the script has " + source.length + " bytes; allowed: " + MAX_SCRIPT_BYTES
                    + ". Send data as arguments (ARGV), not in the script");
        }
        boolean readOnly = ScriptHeader.isReadOnly(source);
        try {
            Script compiled = new Script(hash, source, readOnly, LuaSandbox.compile(source, LuaSandbox.SCRIPT_NAME));
            add(compiled);
            return compiled;
        } catch (ScriptException e) {
            throw ScriptRunner.errorOfBytes(
                    "ERR Error compiling script (new function): " + ScriptRunner.text(e.value()));
        }
    }

    private synchronized void add(Script script) {
        Script replaced = scripts.put(script.hash(), script);
        bytes += script.bytes() - (replaced == null ? 0 : replaced.bytes());
        for (Iterator<Script> oldest = scripts.values().iterator(); scripts.size() > SharedScripts.MAX_SCRIPTS || bytes > MAX_BYTES;) {
            Script ended = oldest.next();
            bytes -= ended.bytes();
            oldest.remove();
        }
    }
}
