package io.grapevine.net.link;

/** Runs a step when so many answers have come. For one thread. */
public final class Countdown {

    private final Runnable then;
    private int left;

    /** @param count how many answers to wait for, at least 1 */
    public Countdown(int count, Runnable then) {
        this.left = count;
        this.then = then;
    }

    public void countDown() {
        if (--left == 0) {
            then.run();
        }
    }
}
