package io.grapevine.http.node;

import com.google.common.hash.Hashing;
import io.grapevine.http.syntax.MediaType;
import io.netty.util.AsciiString;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A file of the console, as it is in the jar. Thread-safe.
 *
 * <h2>Decision 39: the console is a client like any other</h2>
 * The console (docs/MONITORING.md) is plain HTML, CSS and JavaScript modules in the jar, and calls the public HTTP interface only. So programs can ask for
 * all that people see there, and rights, limits and the protection against pages of other sites need no second set of rules.
 *
 * <ul>
 * <li><b>No framework.</b> A build of its own would need Node.js on each machine that compiles Grapevine. <a
 *     href="https://github.com/leeoniya/uPlot">uPlot</a> and two fonts are copies, because a page that loads from other hosts does not work in a
 *     closed network.
 * <li><b>A random number in the policy.</b> Values that clients store have the same origin as the page. {@code script-src 'self'} would let a stored
 *     script run if markup ever got into the page.
 * </ul>
 */
final class ConsoleFile {

    private static final Pattern NAME = Pattern.compile("[A-Za-z][A-Za-z0-9-]*\\.([a-z0-9]+)");
    private static final Map<String, AsciiString> TYPES = Map.of(
            "html", MediaType.HTML,
            "css", AsciiString.cached("text/css; charset=utf-8"),
            "js", AsciiString.cached("text/javascript; charset=utf-8"),
            "txt", MediaType.PLAIN,
            "woff2", AsciiString.cached("font/woff2"));

    /** Those that were read so far. Only files that exist are kept. */
    private static final Map<String, ConsoleFile> FILES = new ConcurrentHashMap<>();

    private final AsciiString type;
    private final byte[] content;
    private final String version;

    private ConsoleFile(AsciiString type, byte[] content) {
        this.type = type;
        this.content = content;
        this.version = Hashing.sha256().hashBytes(content).toString().substring(0, 32);
    }

    /** Returns null if there is no such file. */
    static @Nullable ConsoleFile of(String name) {
        ConsoleFile known = FILES.get(name);
        if (known != null) {
            return known;
        }
        var form = NAME.matcher(name);
        AsciiString type = form.matches() ? TYPES.get(form.group(1)) : null;
        if (type == null) {
            return null;
        }
        try (InputStream in = ConsoleFile.class.getResourceAsStream("/io/grapevine/console/" + name)) {
            if (in == null) {
                return null;
            }
            ConsoleFile read = new ConsoleFile(type, in.readAllBytes());
            FILES.put(name, read);
            return read;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    AsciiString type() {
        return type;
    }

    /** Not a copy. */
    byte[] content() {
        return content;
    }

    /** Changes with the content. */
    String version() {
        return version;
    }
}
