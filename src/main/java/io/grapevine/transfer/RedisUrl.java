package io.grapevine.transfer;

import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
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
 */
public record RedisUrl(boolean isTls, List<InetSocketAddress> hosts, @Nullable String masterName, String user, String password, @Nullable Integer database) {

    public static final String ALLOWED = "redis://[USER:PASSWORD@]HOST[:PORT][/DATABASE], or redis-sentinel://[USER:PASSWORD@]HOST[:PORT],.../MASTER[/DATABASE];"
            + " rediss for TLS";

    private static final Pattern URL = Pattern.compile("(?:redis|valkey)(s?)(-sentinel)?://(?:(?:([^:@]*):)?(.*)@)?([^/@]+)(/[^@]*)?");
    private static final Pattern HOST = Pattern.compile("(?:\\[([0-9A-Fa-f:.]+)]|([\\w.-]+))(?::(\\d{1,5}))?");
    private static final Pattern PATH = Pattern.compile("(?:/(\\d{1,4}))?/?");
    private static final Pattern PATH_WITH_MASTER = Pattern.compile("/([^/]+)(?:/(\\d{1,4}))?/?");
    private static final int REDIS_PORT = 6379;
    private static final int SENTINEL_PORT = 26_379;
    private static final int MAX_PORT = 65_535;

    /** Whether a text is meant as a URL, and not as the name of a file. */
    public static boolean looksLikeOne(String text) {
        return text.contains("://");
    }

    /** The text without its password. */
    public static String shown(String text) {
        return text.replaceFirst("://.*@", "://***@");
    }

    /** Returns null if the text is none of {@link #ALLOWED}. */
    public static @Nullable RedisUrl parse(String text) {
        Matcher url = URL.matcher(text.strip());
        if (!url.matches()) {
            return null;
        }
        boolean isSentinel = url.group(2) != null;
        Matcher path = (isSentinel ? PATH_WITH_MASTER : PATH).matcher(url.group(6) == null ? "" : url.group(6));
        List<InetSocketAddress> hosts = new ArrayList<>();
        for (String one : url.group(5).split(",", -1)) {
            Matcher host = HOST.matcher(one);
            int port = !host.matches() ? 0 : host.group(3) != null ? Integer.parseInt(host.group(3)) : isSentinel ? SENTINEL_PORT : REDIS_PORT;
            if (port < 1 || port > MAX_PORT) {
                return null;
            }
            hosts.add(InetSocketAddress.createUnresolved(host.group(1) != null ? host.group(1) : host.group(2), port));
        }
        if (!path.matches() || hosts.size() > 1 && !isSentinel) {
            return null;
        }
        String database = path.group(isSentinel ? 2 : 1);
        return new RedisUrl(!url.group(1).isEmpty(), hosts, isSentinel ? path.group(1) : null, decoded(url.group(3)), decoded(url.group(4)),
                database == null ? null : Integer.valueOf(database));
    }

    /** People paste passwords as they are, so a percent sign that begins no escape stays, and so does a plus. */
    private static String decoded(@Nullable String text) {
        return text == null ? "" : URLDecoder.decode(text.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    /** The same URL with this password, unless it has one. */
    public RedisUrl withDefaultPassword(String other) {
        return password.isEmpty() ? new RedisUrl(isTls, hosts, masterName, user, other, database) : this;
    }

    /** Never shows the password. */
    @Override
    public String toString() {
        String addresses = hosts.stream().map(RespConnection::shown).collect(Collectors.joining(","));
        return masterName == null ? addresses : masterName + " at " + addresses;
    }
}
