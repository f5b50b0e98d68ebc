package io.grapevine.tools.trial;

import java.util.List;

/** A task that repeats while the clients work, such as that of an operator. It has a thread of its own. */
interface Chore extends Runnable {

    /** Lets the thread finish what it has begun, and end. */
    void end();

    /** What the trial has had to leave out, and why. For when the thread has ended. */
    List<String> problems();
}
