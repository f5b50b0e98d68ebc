package io.grapevine.strong.sim;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.AppenderBase;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.LoggerFactory;

/** Diverts what the simulated nodes log into the trace. Nodes catch their own bugs and go on, so a logged exception fails the run. */
final class LogCapture extends AppenderBase<ILoggingEvent> implements AutoCloseable {

    private final Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
    private final Logger raft = (Logger) LoggerFactory.getLogger("io.microraft");
    private final Level raftLevel = raft.getLevel();
    private final List<Appender<ILoggingEvent>> replaced = new ArrayList<>();
    private final Thread thread = Thread.currentThread();
    private final Simulator simulator;

    LogCapture(Simulator simulator) {
        this.simulator = simulator;
        root.iteratorForAppenders().forEachRemaining(replaced::add);
        replaced.forEach(root::detachAppender);
        setContext(root.getLoggerContext());
        start();
        root.addAppender(this);
        raft.setLevel(Level.toLevel(System.getProperty("grapevine.strong.raftLog"), Level.ERROR));
    }

    @Override
    protected void append(ILoggingEvent event) {
        SimulatedThread source = simulator.currentThread;
        if (!thread.equals(Thread.currentThread())) {
            replaced.forEach(appender -> appender.doAppend(event));
        } else if (source != null && source.isAlive()) {
            String text = event.getFormattedMessage();
            simulator.trace.event(source.processName(), () -> event.getLevel() + " " + text);
            IThrowableProxy thrown = event.getThrowableProxy();
            if (thrown != null && event.getLevel().isGreaterOrEqual(Level.WARN) && !isInjected(thrown)) {
                simulator.fail("exception", source.processName() + " logged: " + text + "\n" + ThrowableProxyUtil.asString(thrown));
            }
        }
    }

    private static boolean isInjected(IThrowableProxy thrown) {
        return FailureInjector.MESSAGE.equals(thrown.getMessage()) || thrown.getCause() != null && isInjected(thrown.getCause());
    }

    @Override
    public void close() {
        raft.setLevel(raftLevel);
        root.detachAppender(this);
        replaced.forEach(root::addAppender);
    }
}
