package io.grapevine.tools.commands;

import java.lang.reflect.Proxy;

/** Installs handlers of signals. It uses reflection, because the compiler warns about {@code sun.misc}, and warnings are errors. */
final class Signals {

    private Signals() {}

    /**
     * Replaces the handler of a signal. A signal that the process was started to ignore, as by {@code nohup}, stays ignored.
     *
     * @param name such as {@code INT}
     * @param action runs on a thread of its own
     * @throws ReflectiveOperationException if the JVM or the system does not have the signal
     */
    static void handle(String name, Runnable action) throws ReflectiveOperationException {
        Class<?> signal = Class.forName("sun.misc.Signal");
        Class<?> handler = Class.forName("sun.misc.SignalHandler");
        Object proxy = Proxy.newProxyInstance(Signals.class.getClassLoader(), new Class<?>[] {handler}, (self, method, arguments) -> {
            if (method.getName().equals("handle")) {
                action.run();
            }
            return null;
        });
        signal.getMethod("handle", signal, handler).invoke(null, signal.getConstructor(String.class).newInstance(name), proxy);
    }
}
