package io.grapevine.app.strong;

import java.util.Map;
import java.util.logging.Level;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns off the log of MicroRaft, which reports each election round and missed heartbeat. The node reports changes of
 * the leader in its own events. SLF4J cannot set a level, so this knows the common backends. A level that the program
 * has set for {@code io.microraft} stays.
 */
final class RaftLogging {

    private static final String NAME = "io.microraft";

    /** The JDK would otherwise collect the logger, and its level with it. */
    private static final java.util.logging.Logger OF_JDK = java.util.logging.Logger.getLogger(NAME);

    private RaftLogging() {}

    /** To be called before MicroRaft creates its loggers. */
    static void turnOff() {
        Logger logger = LoggerFactory.getLogger(NAME);
        String backend = logger.getClass().getName();
        try {
            if (backend.equals("ch.qos.logback.classic.Logger")) {
                turnOffLogback(logger);
            } else if (backend.equals("org.apache.logging.slf4j.Log4jLogger")) {
                turnOffLog4j(logger.getClass().getClassLoader());
            } else if (backend.equals("org.slf4j.simple.SimpleLogger")) {
                System.getProperties().putIfAbsent("org.slf4j.simpleLogger.log." + NAME, "off");
            } else if (backend.equals("org.slf4j.jul.JDK14LoggerAdapter") && OF_JDK.getLevel() == null) {
                OF_JDK.setLevel(Level.OFF);
            }
        } catch (ReflectiveOperationException | LinkageError e) {
            // An unusual version of the backend only leaves the log as it is.
        }
    }

    private static void turnOffLogback(Logger logger) throws ReflectiveOperationException {
        Class<?> level = logger.getClass().getMethod("getLevel").getReturnType();
        if (logger.getClass().getMethod("getLevel").invoke(logger) == null) {
            logger.getClass()
                    .getMethod("setLevel", level)
                    .invoke(logger, level.getField("OFF").get(null));
        }
    }

    private static void turnOffLog4j(ClassLoader loader) throws ReflectiveOperationException {
        Class<?> contexts = Class.forName("org.apache.logging.log4j.core.LoggerContext", true, loader);
        Object context = contexts.getMethod("getContext", boolean.class).invoke(null, false);
        Object configuration = contexts.getMethod("getConfiguration").invoke(context);
        Object configured = configuration.getClass().getMethod("getLoggers").invoke(configuration);
        if (!((Map<?, ?>) configured).containsKey(NAME)) {
            Class<?> level = Class.forName("org.apache.logging.log4j.Level", true, loader);
            Class.forName("org.apache.logging.log4j.core.config.Configurator", true, loader)
                    .getMethod("setLevel", String.class, level)
                    .invoke(null, NAME, level.getField("OFF").get(null));
        }
    }
}
