package io.grapevine.tools.trial;

/** A restore that reports success has made the keys under its prefix equal to those of the backup. */
final class RestoredKeys extends Judge {

    /**
     * @param node where the keys were written, backed up and restored
     * @param beganNanos before the first write
     */
    record Round(TestedNode node, long beganNanos, boolean isStrong) {}

    private final Troubles troubles;

    RestoredKeys(Troubles troubles) {
        super("a restore brings back the keys of its backup, and no others");
        this.troubles = troubles;
    }

    /** Judges a read after a restore. Trouble of the two nodes excuses a merged key, but not a strong one. */
    void onRead(Round round, Call read) {
        Reply got = read.reply();
        if (got == null) {
            return;
        }
        checked();
        if (read.command().fits().test(got)) {
            return;
        }
        Runnable judge = () -> {
            boolean mayBeLost = round.isStrong && troubles.canLose(read.command().words().get(1), round.beganNanos, read.endedNanos());
            if (!mayBeLost && !troubles.wasFull(round.beganNanos, read.endedNanos())) {
                fault("after a restore through " + round.node + ", " + read.node() + " answers " + read.command() + " with " + got + " instead of "
                        + read.command().allowed());
            }
        };
        if (round.isStrong) {
            troubles.askLater(judge);
        } else {
            troubles.askLater(round.node, read.node(), round.beganNanos, read.endedNanos(), judge);
        }
    }
}
