package io.grapevine.tools.trial;

import java.util.ArrayList;
import java.util.List;

/** Commands that go to one node together. Their answers come in the same order. */
final class Pipeline {

    private final TestedNode node;
    private final List<Command> commands = new ArrayList<>();
    private Ending ending;
    private int bytes;
    private boolean isComplete;

    Pipeline(TestedNode node, Ending ending) {
        this.node = node;
        this.ending = ending;
    }

    TestedNode node() {
        return node;
    }

    void add(Command command) {
        commands.add(command);
    }

    List<Command> commands() {
        return commands;
    }

    /** Whether there is room for a long value, which then is taken. */
    boolean takeRoom(int more, int most) {
        boolean fits = bytes + more <= most;
        bytes += fits ? more : 0;
        return fits;
    }

    /** What the client does when it has sent all this. */
    Ending ending() {
        return ending;
    }

    /** Makes the client reset the connection when it has read all answers but the last one. Nothing more can be added. */
    void resetAtLast() {
        isComplete = true;
        ending = new Ending(Ending.How.RESETS, (commands.size() - 0.5) / commands.size());
    }

    boolean isComplete(int depth) {
        return isComplete || commands.size() >= depth;
    }
}
