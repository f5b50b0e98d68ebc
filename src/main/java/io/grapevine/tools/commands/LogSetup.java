package io.grapevine.tools.commands;

import ch.qos.logback.classic.ClassicConstants;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.spi.ContextAwareBase;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Sets up the log of a process that runs nodes: one line for each event, on standard error. No line ever contains a value of the cache or the
 * gossip secret. A file of the user takes precedence. Logback finds this class as a service; programs that run a node inside themselves log as they like.
 */
public final class LogSetup extends ContextAwareBase implements Configurator {

    static final String LEVEL = "GRAPEVINE_LOG_LEVEL";
    /** A system property that shows the warnings about HTTP requests, such as a misspelled parameter, at any level. */
    static final String REQUEST_WARNINGS = "grapevine.log.requestWarnings";

    @Override
    public ExecutionStatus configure(LoggerContext context) {
        if (System.getProperty(ClassicConstants.CONFIG_FILE_PROPERTY) != null || isThere(ClassicConstants.TEST_AUTOCONFIG_FILE)
                || isThere(ClassicConstants.AUTOCONFIG_FILE)) {
            return ExecutionStatus.INVOKE_NEXT_IF_ANY;
        }
        Encoder<ILoggingEvent> encoder = LogFormat.JSON.word().equals(setting(LogFormat.VARIABLE)) ? new JsonLines() : new TextLines();
        encoder.setContext(context);
        encoder.start();
        ConsoleAppender<ILoggingEvent> console = new ConsoleAppender<>();
        console.setContext(context);
        console.setName("console");
        console.setTarget("System.err");
        console.setEncoder(encoder);
        console.start();
        context.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(console);
        context.getLogger(Logger.ROOT_LOGGER_NAME).setLevel(Level.toLevel(setting(LEVEL), Level.INFO));
        if (Boolean.getBoolean(REQUEST_WARNINGS)) {
            context.getLogger("io.grapevine.http.RefusalLog").setLevel(Level.WARN);
        }
        context.getLogger("io.netty").setLevel(Level.WARN);
        context.getLogger("io.vertx").setLevel(Level.WARN);
        // MicroRaft logs every election round and missed heartbeat. The node reports changes of the leader in its own events.
        context.getLogger("io.microraft").setLevel(Level.OFF);
        // Who connects while the node stops finds no event loop: closed, and no warning with a stack trace.
        context.getLogger("io.netty.bootstrap.ServerBootstrap").setLevel(Level.ERROR);
        // Without a network card Netty makes up a hardware address, which nothing here needs.
        context.getLogger("io.netty.util.internal.MacAddressUtil").setLevel(Level.ERROR);
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }

    private static boolean isThere(String file) {
        return LogSetup.class.getClassLoader().getResource(file) != null;
    }

    /** {@link Main} sets a property where the process should log in another way than the environment says. */
    private static @Nullable String setting(String name) {
        String property = System.getProperty(name);
        return property == null ? System.getenv(name) : property;
    }
}
