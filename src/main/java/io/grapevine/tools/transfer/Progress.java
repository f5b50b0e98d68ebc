package io.grapevine.tools.transfer;

/** Hears what an import or export does, in words for people. */
public interface Progress {

    /** A finding or a result. */
    void say(String line);

    /** How far it has got. The next such line replaces this one. It may come hundreds of times a second. */
    void show(String status);
}
