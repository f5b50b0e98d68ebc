package io.grapevine.base;

/** The causal context of one version of a value that merges: its value, and the writes that it has seen. Immutable. */
public interface VersionContext {

    ValueId id();

    /** The timestamp of the last write of a run; 0 if there is none. */
    long lastWrite(Origin run);

    /** Whether this version has seen each write that has added something to the other one. */
    boolean contains(VersionContext other);

    /** Whether both versions have seen a common write. */
    boolean overlaps(VersionContext other);
}
