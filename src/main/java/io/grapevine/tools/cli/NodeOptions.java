package io.grapevine.tools.cli;

import io.grapevine.base.TextEncoding;
import io.grapevine.config.Durations;
import java.net.MalformedURLException;
import java.net.URL;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of every command: which nodes, with what rights, and for whom the output is. */
final class NodeOptions {

    static final String DEFAULT_URL = "http://127.0.0.1:8001";

    private static final int DEFAULT_TIMEOUT_MILLIS = 10_000;

    @Option(order = 101, names = "--url", paramLabel = "URL", description = "a node, or a comma-separated list of nodes to try in order; default "
            + DEFAULT_URL)
    private @Nullable String url;

    @Option(order = 107, names = "--json", description = "prints JSON, for programs")
    private boolean json;

    @Mixin
    private ConnectionOptions connection = new ConnectionOptions();

    boolean json() {
        return json;
    }

    ClusterClient client(CommandContext context) {
        Settings settings = new Settings(context.environment());
        return new ClusterClient(urls(settings), connection.token(context, settings), connection.tls(settings),
                connection.timeoutMillis(settings, DEFAULT_TIMEOUT_MILLIS));
    }

    private List<String> urls(Settings settings) {
        Settings.Setting setting = settings.find("url", url);
        if (setting == null) {
            return List.of(DEFAULT_URL);
        }
        return urls(setting.source(), List.of(setting.value().split(",", -1)));
    }

    /** Checks the URLs of nodes. */
    static List<String> urls(String source, List<String> texts) {
        List<String> urls = new ArrayList<>();
        for (String each : texts) {
            String text = TextEncoding.trim(each);
            String node = text.endsWith("/") ? text.substring(0, text.length() - 1) : text;
            if (!isNode(node)) {
                throw new CommandFailure(ExitStatus.USAGE, source + ": found '" + text
                        + "'; allowed: http://host:port or https://host:port, or several with commas");
            }
            urls.add(node);
        }
        return urls;
    }

    @SuppressWarnings("deprecation") // URI finds no host in a name with an underscore, which Compose gives containers.
    private static boolean isNode(String text) {
        try {
            URL parsed = new URL(text);
            return (parsed.getProtocol().equals("http") || parsed.getProtocol().equals("https")) && !parsed.getHost().isEmpty()
                    && parsed.getFile().isEmpty() && parsed.getRef() == null && parsed.getUserInfo() == null && parsed.getPort() <= 65_535;
        } catch (MalformedURLException e) {
            return false;
        }
    }

    /** Parses a duration of the command line. */
    static long millis(String source, String text) {
        try {
            return Durations.parseNanos(text) / 1_000_000;
        } catch (IllegalArgumentException e) {
            throw new CommandFailure(ExitStatus.USAGE, source + ": found '" + text + "'; " + e.getMessage());
        }
    }
}
