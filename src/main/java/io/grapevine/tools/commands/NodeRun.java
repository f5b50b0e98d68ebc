package io.grapevine.tools.commands;

import io.grapevine.app.ConfigFile;
import io.grapevine.app.ExitCodes;
import io.grapevine.app.LogLevel;
import io.grapevine.app.MemoryLimit;
import io.grapevine.app.MemoryShares;
import io.grapevine.app.Reloader;
import io.grapevine.app.RunningNode;
import io.grapevine.app.StartException;
import io.grapevine.app.StartupWarnings;
import io.grapevine.config.ConfigException;
import io.grapevine.config.HostPort;
import io.grapevine.config.NodeConfig;
import io.grapevine.driver.LogContext;
import io.grapevine.net.tls.ClientDescriptors;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs nodes in this process until a signal ends it, and tells the user where they listen. */
final class NodeRun {

    private static final Logger LOG = LoggerFactory.getLogger(NodeRun.class);

    private final Launcher launcher;
    private final LogFormat form;
    private final PrintWriter out;
    private final PrintWriter err;

    NodeRun(Launcher launcher, LogFormat form, PrintWriter out, PrintWriter err) {
        this.launcher = launcher;
        this.form = form;
        this.out = out;
        this.err = err;
    }

    /** Reads the configs of all nodes. */
    interface Configs {
        List<NodeConfig> read() throws ConfigException;
    }

    /**
     * Returns the exit code.
     *
     * @param files those of the configs, in the same order; empty if the config comes from the environment
     */
    int run(Configs configs, List<ConfigFile> files) throws InterruptedException {
        NodeGroup group = new NodeGroup(launcher);
        ShutdownSignals signals = ShutdownSignals.install(group::leave);
        try {
            return run(group, configs.read(), files);
        } catch (ConfigException e) {
            e.problems().forEach(problem -> error("config-refused", problem));
            return ExitCodes.REFUSED;
        } catch (StartException e) {
            error("start-failed", "grapevine: " + e.getMessage());
            return e.exitStatus();
        } finally {
            group.leave();
            signals.remove();
        }
    }

    private int run(NodeGroup group, List<NodeConfig> configs, List<ConfigFile> files) throws StartException, InterruptedException {
        configs.stream().map(NodeConfig::logLevel).filter(Objects::nonNull).forEach(LogLevel::set);
        List<Reloader> reloaders = new ArrayList<>();
        for (int i = 0; i < configs.size(); i++) {
            RunningNode node = group.start(configs.get(i), files.isEmpty() ? null : files.get(i));
            Reloader reloader = node.reloader();
            if (reloader != null && !files.isEmpty()) {
                reloaders.add(reloader);
            }
            String redis = node.redis().port() == 0 ? "" : ", for Redis clients on " + node.redis() + ","
                    + (node.sentinel().port() == 0 ? "" : " as a sentinel on " + node.sentinel() + ",");
            String where = hasHttp(node)
                    ? node.name() + " listens on " + url(node) + redis + " and for gossip on " + node.gossip()
                    : node.name() + " listens for gossip on " + node.gossip() + redis + " and has no HTTP port";
            if (form == LogFormat.JSON) {
                LogContext.of(node.name(), () -> LOG.atInfo().addKeyValue(LogContext.EVENT, "started").log("{}", where));
            } else {
                out.println(where);
            }
        }
        ReloadSignal.setAction(() -> reload(reloaders));
        warn(configs);
        if (form == LogFormat.TEXT) {
            greet(group, configs.stream().anyMatch(config -> config.access() != null));
        }
        NodeGroup.Refusal refusal = group.awaitRefusal();
        error("start-failed", "grapevine: " + refusal.text());
        return refusal.exitStatus();
    }

    private static void reload(List<Reloader> reloaders) {
        if (reloaders.isEmpty()) {
            warn("reload-refused", "SIGHUP was ignored: the node was started from the environment, and has no config file to reload");
        }
        reloaders.forEach(reloader -> reloader.reload(false));
    }

    /** Reports an error in the format of the log, because collectors of JSON lines read nothing else. */
    private void error(String event, String line) {
        if (form == LogFormat.JSON) {
            LOG.atError().addKeyValue(LogContext.EVENT, event).log("{}", line);
        } else {
            err.println(line);
        }
    }

    private void greet(NodeGroup group, boolean needsToken) {
        List<RunningNode> nodes = group.nodes().stream().filter(NodeRun::hasHttp).toList();
        if (nodes.isEmpty()) {
            return;
        }
        String entry = "/v1/entries/greeting";
        String token = needsToken ? "-H \"Authorization: Bearer $TOKEN\" " : "";
        RunningNode reader = nodes.get(nodes.size() > 1 ? 1 : 0);
        out.println("Try: curl " + token + "-X PUT -H 'Content-Type: text/plain' -d 'hello' " + url(nodes.get(0)) + entry);
        out.println("     curl " + token + url(reader) + entry);
        if (nodes.get(0).https() || reader.https()) {
            out.println("If the certificate is from your own CA, add --cacert FILE.");
        }
        out.println("In a browser: " + url(nodes.get(0)) + "/console");
        out.println("Ctrl-C stops " + (nodes.size() > 1 ? "them." : "it."));
        out.flush();
    }

    private static void warn(List<NodeConfig> configs) {
        for (NodeConfig config : configs) {
            LogContext.of(config.name(), () -> {
                LOG.atInfo().addKeyValue(LogContext.EVENT, "memory").log("{}", MemoryShares.describe(config));
                StartupWarnings.exposure(config).forEach(line -> warn("exposed", line));
                StartupWarnings.hiddenSentinel(config).ifPresent(line -> warn("sentinel-hidden", line));
                StartupWarnings.standbyOff(config).ifPresent(line -> warn("standby-off", line));
                StartupWarnings.spaces(config).forEach(line -> warn("spaces-kept", line));
            });
        }
        StartupWarnings.memory(configs, Runtime.getRuntime().maxMemory()).ifPresent(line -> warn("little-memory", line));
        StartupWarnings.limit(Runtime.getRuntime().maxMemory(), MemoryLimit.bytes()).ifPresent(line -> warn("little-memory", line));
        StartupWarnings.descriptors(ClientDescriptors.ofProcess()).ifPresent(line -> warn("few-descriptors", line));
    }

    private static void warn(String event, String line) {
        LOG.atWarn().addKeyValue(LogContext.EVENT, event).log("{}", line);
    }

    private static boolean hasHttp(RunningNode node) {
        return node.http().port() != 0;
    }

    /** The URL of a node for a user on this machine. */
    private static String url(RunningNode node) {
        String host = HostPort.isWildcard(node.http().host()) ? "127.0.0.1" : node.http().host();
        return (node.https() ? "https://" : "http://") + new HostPort(host, node.http().port());
    }
}
