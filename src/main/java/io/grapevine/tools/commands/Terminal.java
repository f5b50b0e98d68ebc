package io.grapevine.tools.commands;

import java.io.Console;

/** Tells whether the output is a terminal. */
final class Terminal {

    private Terminal() {}

    /** Since Java 22 there can be a console without a terminal, and a method that tells. In earlier versions a console is always a terminal. */
    static boolean isThere() {
        Console console = System.console();
        if (console == null) {
            return false;
        }
        try {
            return (boolean) Console.class.getMethod("isTerminal").invoke(console);
        } catch (NoSuchMethodException e) {
            return true;
        } catch (ReflectiveOperationException e) {
            return false;
        }
    }
}
