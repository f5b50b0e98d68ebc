package io.grapevine.tools.trial;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** The two libraries of functions that a trial loads. One stays as it is, and the other is replaced again and again by one with a higher version. */
final class Libraries implements Chore {

    private static final int EVERY_MILLIS = 1_000;

    private final Caller caller;
    private final List<TestedNode> nodes;
    private final LibrariesEverywhere judge;
    private final SplittableRandom random;
    private final String stable;
    private final String versioned;
    private final List<String> problems = new ArrayList<>();
    private boolean wereSent;
    private boolean areLoaded;
    private volatile boolean isEnded;

    /** @param trialName the beginning of the trial's keys */
    Libraries(Caller caller, List<TestedNode> nodes, String trialName, LibrariesEverywhere judge, SplittableRandom random) {
        this.random = random;
        this.caller = caller;
        this.nodes = nodes;
        this.judge = judge;
        this.stable = trialName.replace('/', '_') + "step";
        this.versioned = trialName.replace('/', '_') + "version";
    }

    /** The function that does what {@link Scripts#SCRIPT} does. */
    String stepFunction() {
        return stable;
    }

    /** The function that returns the version of its library. */
    String versionFunction() {
        return versioned;
    }

    /** Loads both before the clients start, unless a node has no functions or the caller may not load any. */
    void load() {
        try {
            for (TestedNode node : nodes) {
                send(node, "FUNCTION", "STATS");
            }
            wereSent = true;
            judge.onLoaded(stable, 1, load(nodes.get(0), stable, Scripts.SCRIPT));
            replace(nodes.get(0), 1);
            areLoaded = true;
        } catch (IOException e) {
            problems.add("functions, because " + e.getMessage());
        }
    }

    boolean areLoaded() {
        return areLoaded;
    }

    /** Loads new versions through random nodes until the trial ends, and then deletes both libraries. */
    @Override
    public void run() {
        try {
            for (long version = 2; areLoaded && !isEnded; version++) {
                tryToReplace(nodes.get(random.nextInt(nodes.size())), version);
                Thread.sleep(EVERY_MILLIS);
            }
        } catch (InterruptedException e) {
            // The trial ends.
        }
        remove();
    }

    @Override
    public void end() {
        isEnded = true;
    }

    @Override
    public List<String> problems() {
        return problems;
    }

    /** A node that lacks a library cannot delete it, so all are asked. */
    private void remove() {
        for (String library : wereSent ? List.of(stable, versioned) : List.<String>of()) {
            boolean isDeleted = false;
            for (TestedNode node : nodes) {
                isDeleted |= tryToDelete(node, library);
            }
            if (areLoaded && !isDeleted) {
                problems.add("FUNCTION DELETE " + library + ", which no node has confirmed");
            }
        }
    }

    private void tryToReplace(TestedNode node, long version) {
        try {
            replace(node, version);
        } catch (IOException e) {
            // Nodes may be away at any time.
        }
    }

    private boolean tryToDelete(TestedNode node, String library) {
        try {
            send(node, "FUNCTION", "DELETE", library);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private void replace(TestedNode node, long version) throws IOException {
        judge.onLoaded(versioned, version, load(node, versioned, "return " + version));
    }

    private Call load(TestedNode node, String name, String body) throws IOException {
        return send(node, "FUNCTION", "LOAD", "REPLACE", "#!lua name=" + name + "\nredis.register_function{function_name='" + name
                + "', flags={'allow-oom'}, callback=function(KEYS, ARGV) " + body + " end}");
    }

    private Call send(TestedNode node, String... words) throws IOException {
        long beganNanos = System.nanoTime();
        Reply reply = caller.require(node, List.of(words));
        return new Call(Command.exactly(reply, words), node, "the trial", beganNanos, System.nanoTime(), reply);
    }
}
