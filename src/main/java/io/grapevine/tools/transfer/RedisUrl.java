package io.grapevine.tools.transfer;

import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Where a server is, and how to sign in.
 *
 * @param hosts one server; or the sentinels, if there is a master's name
 * @param user empty for the default one
 * @param password empty if none is needed
 * @param database null for all
 * @param sentinelPassword empty if the sentinels need none, or the same as the server
 * @param serverName the name in the TLS certificates; empty if that is the host
 */
public record RedisUrl(boolean isTls, List<InetSocketAddress> hosts, @Nullable String masterName, String user, String password, @Nullable Integer database,
        String sentinelUser, String sentinelPassword, String serverName) {

    public static final String ALLOWED = "redis://[USER:PASSWORD@]HOST[:PORT][/DATABASE], or redis-sentinel://[USER:PASSWORD@]HOST[:PORT],.../MASTER[/DATABASE];"
            + " rediss for TLS; after a ?, the parameters username, password, db, masterName, sentinelUsername, sentinelPassword and serverName";

    private static final Pattern URL = Pattern.compile("(?:redis|valkey)(s?)([-+]sentinel)?://(?:(?:([^:@]*):)?(.*)@)?([^/@]+)(/[^@]*)?");
    private static final Pattern HOST = Pattern.compile("(?:\\[([0-9A-Fa-f:.]+)]|([\\w.-]+))(?::(\\d{1,5}))?");
    private static final Pattern PATH = Pattern.compile("(?:/(\\d{1,4}))?/?");
    private static final Pattern PATH_WITH_MASTER = Pattern.compile("/([^/?]+)(?:/(\\d{1,4}))?/?");
    private static final Pattern QUERY = Pattern.compile("\\?[\\w-]+=");
    private static final Set<String> PARAMETERS = Set.of("username", "password", "db", "mastername", "sentinelusername", "sentinelpassword", "servername");
    /** What people write for a server when they leave out or mistype the scheme. */
    private static final Pattern ADDRESS = Pattern.compile("(?is)(?:redis|valkey)s?(?:[-+]sentinel)?(?::|//).*|[^/\\\\:]*:[^/\\\\].*@.*"
            + "|(?://)?(?:[^/]*@)?(?:(?:[\\w.-]*|\\[[\\p{XDigit}:.]+]):\\d{1,5}(?:[/?,].*)?|(?:localhost|\\d+(?:\\.\\d+){3})(?:/\\d+)?)");
    /** The start of a URL's host and path, up to the first character that could begin a password. */
    private static final Pattern HARMLESS = Pattern.compile("(?:[\\w./,-]++|\\[[\\p{XDigit}:.]+]|(?<=.):\\d{1,5}(?=$|[/,?]))*+");
    private static final int REDIS_PORT = 6379;
    private static final int SENTINEL_PORT = 26_379;
    private static final int MAX_PORT = 65_535;

    /** Whether a text is meant as a URL, and not as the name of a file. */
    public static boolean looksLikeOne(String text) {
        return text.contains("://");
    }

    /** Whether a text that is no URL was probably meant as a server, such as {@code cache:6379}. */
    public static boolean looksLikeAnAddress(String text) {
        return ADDRESS.matcher(text.strip()).matches();
    }

    /** The text without anything that could be a password. It need not be a valid URL. */
    public static String shown(String text) {
        String rest = text.replaceFirst("^[\\w+=-]*://", "");
        String scheme = text.substring(0, text.length() - rest.length());
        int hostAt = rest.lastIndexOf('@') + 1;
        Matcher harmless = HARMLESS.matcher(rest.substring(hostAt));
        // After an equals sign, the @ may be part of a parameter.
        if (rest.lastIndexOf('=', hostAt) >= 0 || !harmless.lookingAt()) {
            return scheme + "***";
        }
        int end = hostAt + harmless.end();
        return scheme + (hostAt > 0 ? "***@" : "") + harmless.group() + (end < rest.length() ? rest.charAt(end) + "***" : "");
    }

    /** Returns null if the text is none of {@link #ALLOWED}. */
    public static @Nullable RedisUrl parse(String text) {
        String whole = text.strip();
        // A password may contain ? and @ wherever it stands, so the query begins at the first ? that follows a host.
        for (Matcher query = QUERY.matcher(whole); query.find(); ) {
            Matcher url = URL.matcher(whole.substring(0, query.start()));
            if (url.matches() && HOST.matcher(url.group(5).split(",", 2)[0]).matches()) {
                Map<String, String> parameters = parametersOf(whole.substring(query.start() + 1));
                return parameters == null ? null : parse(url.group(), parameters);
            }
        }
        return parse(whole, Map.of());
    }

    /** Clients spell the names in camel case, in lower case or with underscores. Returns null if one is unknown or repeated. */
    private static @Nullable Map<String, String> parametersOf(String query) {
        Map<String, String> parameters = new HashMap<>();
        for (String parameter : query.split("&", -1)) {
            String[] parts = parameter.split("=", 2);
            String name = parts[0].toLowerCase(Locale.ROOT).replaceAll("[-_]", "");
            if (parts.length < 2 || !PARAMETERS.contains(name) || parameters.put(name, decoded(parts[1])) != null) {
                return null;
            }
        }
        return parameters;
    }

    private static @Nullable RedisUrl parse(String text, Map<String, String> parameters) {
        Matcher url = URL.matcher(text);
        if (!url.matches()) {
            return null;
        }
        boolean isSentinel = url.group(2) != null;
        String master = parameters.get("mastername");
        boolean hasMasterInPath = isSentinel && master == null;
        Matcher path = (hasMasterInPath ? PATH_WITH_MASTER : PATH).matcher(url.group(6) == null ? "" : url.group(6));
        List<InetSocketAddress> hosts = new ArrayList<>();
        for (String one : url.group(5).split(",", -1)) {
            Matcher host = HOST.matcher(one);
            int port = !host.matches() ? 0 : host.group(3) != null ? Integer.parseInt(host.group(3)) : isSentinel ? SENTINEL_PORT : REDIS_PORT;
            if (port < 1 || port > MAX_PORT) {
                return null;
            }
            hosts.add(InetSocketAddress.createUnresolved(host.group(1) != null ? host.group(1) : host.group(2), port));
        }
        if (!path.matches() || !isSentinel && (hosts.size() > 1 || master != null)) {
            return null;
        }
        String inPath = path.group(hasMasterInPath ? 2 : 1);
        String database = inPath != null ? inPath : parameters.get("db");
        if (database != null && !(database.matches("\\d{1,4}") && database.equals(parameters.getOrDefault("db", database)))) {
            return null;
        }
        return new RedisUrl(!url.group(1).isEmpty(), hosts, hasMasterInPath ? path.group(1) : master, parameters.getOrDefault("username", decoded(url.group(3))),
                parameters.getOrDefault("password", decoded(url.group(4))), database == null ? null : Integer.valueOf(database),
                parameters.getOrDefault("sentinelusername", ""), parameters.getOrDefault("sentinelpassword", ""), parameters.getOrDefault("servername", ""));
    }

    /** People paste passwords as they are, so a percent sign that begins no escape stays, and so does a plus. */
    private static String decoded(@Nullable String text) {
        return text == null ? "" : URLDecoder.decode(text.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    /** The same URL with these passwords, where it has none. */
    public RedisUrl withDefaultPasswords(String ofServer, String ofSentinels) {
        return new RedisUrl(isTls, hosts, masterName, user, password.isEmpty() ? ofServer : password, database, sentinelUser,
                sentinelPassword.isEmpty() ? ofSentinels : sentinelPassword, serverName);
    }

    /** Never shows the password. */
    @Override
    public String toString() {
        String addresses = hosts.stream().map(RespConnection::shown).collect(Collectors.joining(","));
        return masterName == null ? addresses : masterName + " at " + addresses;
    }
}
