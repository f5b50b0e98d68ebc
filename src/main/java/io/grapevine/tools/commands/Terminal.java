package io.grapevine.tools.commands;

import java.io.Console;

/** Tells whether the output is a terminal. */
final class Terminal {

    private Terminal() {}

    static boolean isThere() {
        Console console = System.console();
        return console != null && console.isTerminal();
    }
}
