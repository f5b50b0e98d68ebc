package io.grapevine.protocol;

/** The state of a member as others see it (SWIM §4.2; {@code LEFT} as in memberlist). */
public enum MemberState {
    ALIVE,
    SUSPECT,
    DEAD,
    LEFT;

    /** Whether the member counts as running. A suspect does, until it is declared dead. */
    public boolean isLiving() {
        return this == ALIVE || this == SUSPECT;
    }
}
