package io.grapevine.tools.trial;

/** When all is quiet, all nodes hold the same. */
final class EqualNodes extends Judge {

    EqualNodes() {
        super("in the end all nodes hold the same");
    }

    void onCompared(TestedNode one, TestedNode other, String difference) {
        checked();
        if (!difference.isEmpty()) {
            fault(one + " and " + other + " differ in " + difference);
        }
    }
}
