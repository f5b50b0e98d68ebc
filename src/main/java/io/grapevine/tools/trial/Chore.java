package io.grapevine.tools.trial;

import java.util.List;

/** What an operator does again and again while the clients work. It has a thread of its own. */
interface Chore extends Runnable {

    /** Lets the thread finish what it has begun, and end. */
    void end();

    /** What the trial has had to leave out, and why. For when the thread has ended. */
    List<String> problems();
}
