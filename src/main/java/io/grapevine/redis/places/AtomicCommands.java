package io.grapevine.redis.places;

import io.grapevine.cache.AtomicCondition;
import io.grapevine.cache.AtomicMap;
import io.grapevine.cache.AtomicResult;
import io.grapevine.cache.AtomicValue;
import io.grapevine.cache.ByteKeyCache;
import io.grapevine.redis.command.Client;
import io.grapevine.redis.command.Command;
import io.grapevine.redis.command.Gate;
import io.grapevine.redis.command.Gate.Way;
import io.grapevine.redis.command.KeyPositions;
import io.grapevine.redis.command.Keys;
import io.grapevine.redis.command.LoopContext;
import io.grapevine.redis.messages.ClientTracking;
import io.grapevine.redis.scripts.LuaReplies;
import io.grapevine.redis.scripts.ReplyReader;
import io.grapevine.redis.scripts.ScriptCalls;
import io.grapevine.redis.scripts.ScriptCommands;
import io.grapevine.redis.scripts.ScriptRunner;
import io.grapevine.redis.values.SetOptions;
import io.grapevine.resp.ByteName;
import io.grapevine.resp.CommandException;
import io.grapevine.resp.Request;
import io.grapevine.resp.UncheckedCommandException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.luaj.vm2.LuaValue;

/**
 * Runs commands and scripts on atomic keys, which the voters of the cluster decide on. So the usual code for locks is right without a change. For one
 * event loop.
 *
 * <p>A command or script runs on what the key held, and the change is written if the key still has that version. Otherwise it runs again.
 */
final class AtomicCommands {

    /** How long a command runs again because others change the same key, or the voters are busy. */
    private static final long LONGEST_NANOS = 10_000_000_000L;
    /** The longest pause before it does, if the voters were too busy with others. */
    private static final int LONGEST_PAUSE_MILLIS = 100;
    /** Atomic keys do not expire by themselves, so the ttl is kept with the value. */
    private static final String TTL_PARAMETER = "; ttl-ms=";
    private static final Pattern TTL = Pattern.compile(".*" + TTL_PARAMETER + "(\\d{1,18})");

    private static final String ONE_KEY =
            "ERR a command or script can use one atomic key (redis.atomic), and no other ones beside it; send one for each key";

    private final LoopContext loop;
    private final AtomicPrefixes prefixes;
    private final AtomicLeases leases;
    private final ScriptCommands scripts;
    private final Gate gate;
    private final @Nullable AtomicMap map;

    AtomicCommands(LoopContext loop, AtomicPrefixes prefixes, AtomicLeases leases, ScriptCommands scripts, Gate gate) {
        this.gate = gate;
        this.loop = loop;
        this.prefixes = prefixes;
        this.leases = leases;
        this.scripts = scripts;
        this.map = prefixes.isEmpty() ? null : loop.cache().atomic(loop.loop());
    }

    /** Removes the keys that clients of this node have written, and that have expired. */
    void removeExpired() {
        AtomicMap keys = map;
        if (keys == null) {
            return;
        }
        for (AtomicLeases.ExpiredKey expired : leases.takeExpired()) {
            try {
                keys.remove(expired.key().bytes(), AtomicCondition.version(expired.version()));
            } catch (IllegalStateException e) {
                // The node has stopped. Other nodes notice by themselves that the key has expired.
                return;
            }
        }
    }

    /** Begins a command. The client gets its reply later. */
    void run(Client client, Command command, Request request) throws CommandException {
        if (client.transaction() != null || client.isExecuting()) {
            throw inTransaction();
        }
        byte[] key = key(command, request);
        AtomicMap keys = map;
        if (keys == null) {
            throw new IllegalStateException("there are no atomic keys");
        }
        Attempt attempt = new Attempt(client, command, request.detached(), key, keys);
        client.connection().suspend();
        attempt.begin();
    }

    static CommandException inTransaction() {
        return new CommandException("ERR atomic keys (redis.atomic) cannot be part of a transaction");
    }

    private byte[] key(Command command, Request request) throws CommandException {
        boolean script = command.runsScript();
        Keys keys = KeyPositions.keys(command);
        int first = keys.next(request, 0);
        byte[] found = null;
        for (int i = first; i > 0; i = keys.next(request, i)) {
            boolean atomic = prefixes.covers(request, i);
            if (!script && i > first || atomic && found != null && !Arrays.equals(found, request.key(i))) {
                throw new CommandException(ONE_KEY);
            }
            found = atomic ? request.key(i) : found;
        }
        if (found == null) {
            // It is one that an option names, beside the first one.
            throw new CommandException(ONE_KEY);
        }
        return found;
    }

    /** A command of a script that runs when the change is made. */
    private record Later(int database, List<byte[]> words) {}

    /** One command of one client. */
    private final class Attempt {

        private final Client client;
        private final Command command;
        private final Request request;
        private final byte[] key;
        private final ByteName name;
        private final AtomicMap keys;
        private final long beganNanos = System.nanoTime();
        /** The reply if the change is made, and the ttl that it gives. */
        private ScriptRunner.@Nullable Result result;
        /** What the script writes and sends beside the atomic key. It is done when the change is made. */
        private final List<Later> later = new ArrayList<>();
        private long ttlMillis;

        Attempt(Client client, Command command, Request request, byte[] key, AtomicMap keys) {
            this.client = client;
            this.command = command;
            this.request = request;
            this.key = key;
            this.name = new ByteName(key);
            this.keys = keys;
        }

        void begin() {
            if (command.name().equals("set") && request.count() > 3 && !leases.isHeld(name)) {
                // Mostly a lock that nobody holds. That saves a question.
                tryOn(null, true);
            } else {
                ask(() -> keys.get(key));
            }
        }

        private void ask(Supplier<CompletionStage<AtomicResult>> question) {
            try {
                question.get().whenComplete((answer, failure) -> {
                    if (answer == null) {
                        fail(failure);
                    } else {
                        onAnswer(answer);
                    }
                });
            } catch (RuntimeException e) {
                fail(e);
            }
        }

        private void onAnswer(AtomicResult answer) {
            switch (answer.status()) {
                case CREATED, REPLACED -> {
                    AtomicValue written = answer.current();
                    if (written != null && ttlMillis >= 0) {
                        leases.onWritten(name, written.version(), ttlMillis);
                    }
                    end();
                }
                case REMOVED -> {
                    leases.forget(name);
                    end();
                }
                case FOUND, NOT_FOUND, PRECONDITION_FAILED, NOT_A_NUMBER -> {
                    if (System.nanoTime() - beganNanos > LONGEST_NANOS) {
                        refuse("TRYAGAIN others change the key all the time; nothing was changed");
                    } else {
                        tryOn(answer.current(), false);
                    }
                }
                case FULL -> refuse("OOM there is no room for another atomic key beside those whose names have the same hash; nothing was changed. Remove some, or use another name");
                case UNAVAILABLE -> onUnavailable();
                case UNKNOWN -> refuse("TRYAGAIN the nodes in atomic.voters did not answer in time, so the change may be made or not; read the key");
            }
        }

        /** Nothing was changed. Either there is no majority, or clients of other nodes were quicker. */
        private void onUnavailable() {
            String problem = loop.cache().atomicProblem();
            if (problem != null || System.nanoTime() - beganNanos > LONGEST_NANOS) {
                refuse("TRYAGAIN nothing was changed: " + (problem == null ? "the nodes in atomic.voters are too busy, or others use the key all the time" : problem));
            } else {
                loop.loop().schedule(() -> ask(() -> keys.get(key)), ThreadLocalRandom.current().nextInt(LONGEST_PAUSE_MILLIS), TimeUnit.MILLISECONDS);
            }
        }

        /** @param guessed whether nobody has asked for the key yet */
        private void tryOn(@Nullable AtomicValue current, boolean guessed) {
            long left = current == null ? AtomicCell.NO_TTL : left(current);
            AtomicCell cell = AtomicCell.of(left == 0 ? null : current, left);
            later.clear();
            try {
                result = loop.cache().atOneTime(() -> execute(cell));
            } catch (UncheckedCommandException e) {
                refuse(e.error().line());
                return;
            } catch (RuntimeException | Error e) {
                fail(e);
                return;
            }
            if (!cell.isChanged() || !cell.isPresent() && current == null) {
                if (guessed) {
                    ask(() -> keys.get(key));
                } else {
                    end();
                }
                return;
            }
            AtomicCondition unchanged = current == null ? AtomicCondition.ABSENT : AtomicCondition.version(current.version());
            ttlMillis = cell.ttlMillis();
            if (cell.isPresent()) {
                String type = cell.type() + (ttlMillis < 0 ? "" : TTL_PARAMETER + ttlMillis);
                ask(() -> keys.put(key, cell.bytes(), type, unchanged));
            } else {
                ask(() -> keys.remove(key, unchanged));
            }
        }

        private long left(AtomicValue current) {
            Matcher ttl = TTL.matcher(current.contentType());
            return ttl.matches() ? leases.look(name, current.version(), Long.parseLong(ttl.group(1))) : AtomicCell.NO_TTL;
        }

        private ScriptRunner.Result execute(AtomicCell cell) {
            int database = client.database();
            try {
                return command.runsScript() ? scripts.run(command, request, (words, readOnly, resp3) -> call(cell, words, readOnly, resp3))
                        : new ScriptRunner.Result(cell.run(request), false);
            } catch (CommandException e) {
                throw new UncheckedCommandException(e);
            } finally {
                client.select(database);
            }
        }

        /** A command of a script: on the atomic key, or a read of any other one. Plain writes and messages come later, because the script may run again. */
        private LuaValue call(AtomicCell cell, List<byte[]> words, boolean readOnly, boolean resp3) {
            Request called = Request.of(words).in(client.database());
            boolean other = words.size() < 2 || !Arrays.equals(ByteKeyCache.address(client.database(), words.get(1)), key);
            boolean sends = called.is(0, "publish") || called.is(0, "spublish");
            boolean sets = called.is(0, "set");
            try {
                Command named = gate.admit(client, called, gate.find(called), readOnly ? Way.READING_SCRIPT : Way.SCRIPT);
                if (other) {
                    prefixes.checkNone(named, called);
                }
                if (other && !sends && !sets) {
                    if (named.access().changes()) {
                        throw new CommandException("ERR '" + named.name() + "' is refused: a script on an atomic key (redis.atomic) can change other keys only by"
                                + " SET, because it may run several times; allowed: scripts that keep all they change in the atomic key");
                    }
                    return scripts.calls().run(client, words, true, resp3);
                }
                if (!other) {
                    return cell.run(called);
                }
                if (!sends && !SetOptions.ofSet(called).isPlain()) {
                    throw new CommandException("ERR a script on an atomic key (redis.atomic) can only SET other keys, without conditions");
                }
                later.add(new Later(client.database(), words));
                return sends ? LuaValue.ZERO : ReplyReader.table(LuaReplies.STATUS, LuaValue.valueOf("OK"));
            } catch (CommandException e) {
                return ScriptCalls.error(e.line());
            }
        }

        // ---- the reply

        private void end() {
            ScriptRunner.Result done = result;
            int database = client.database();
            for (Later one : later) {
                client.select(one.database);
                scripts.calls().run(client, one.words, false, false);
            }
            client.select(database);
            client.connection().resume(request, (sameClient, sameRequest, reply) -> {
                if (done != null) {
                    done.write(reply);
                }
                ClientTracking.forget(client, ByteKeyCache.keyOf(key));
            });
        }

        /** Later: a command may be refused while it begins, and the one behind it as well. Each of them would run inside of the one before. */
        private void refuse(String error) {
            loop.loop().execute(() -> client.connection().resume(request, (sameClient, sameRequest, reply) -> {
                throw new CommandException(error);
            }));
        }

        private void fail(Throwable failure) {
            Throwable cause = failure.getCause() == null ? failure : failure.getCause();
            if (cause instanceof IllegalArgumentException) {
                refuse("ERR " + cause.getMessage());
            } else {
                loop.reportFailure(command.name(), cause);
                refuse(CommandException.FAILED);
            }
        }
    }
}
