package io.grapevine.tools.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.testkit.Cluster;
import io.grapevine.testkit.Patience;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Runs {@code put --batch} against a node with a default TTL. */
final class PutBatchTest {

    @AutoClose
    private static final Cluster CLUSTER = Cluster.empty(1);

    @BeforeAll
    static void start() {
        CLUSTER.start(config -> {
            config.root().withObjectProperty("cache").put("defaultTtl", "1h");
            return config;
        });
        CLUSTER.awaitReady();
    }

    /** Runs a command that has to exit with this status, and returns all that it has printed. */
    private static String run(int status, String command, String input) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        StringWriter err = new StringWriter();
        Map<String, String> environment = Map.of(
                "GRAPEVINE_URL", "http://" + CLUSTER.node(0).http(), "GRAPEVINE_TIMEOUT", Patience.SECONDS + "s");
        CommandContext context = new CommandContext(
                environment, new ByteArrayInputStream(input.getBytes(UTF_8)), out, false, new PrintWriter(err));
        assertThat(NodeCommands.execute(context, command.split(" ")))
                .as("%s: %s", command, err)
                .isEqualTo(status);
        return out.toString(UTF_8) + err;
    }

    private static String run(String command) {
        return run(0, command, "");
    }

    private static String putAll(int status, String lines) {
        return run(status, "put --batch", lines.replace('\'', '"'));
    }

    @Test
    void aListingIsWrittenBackAsItWas() {
        run("put same/Zürich grüße\u2028\n\0 --ttl none");
        run("put same/%FF --encoded --ttl none --type image/png");
        String listed = run("ls same/ --values --json");
        run("rm --prefix same/");

        run(0, "put --batch", listed);
        String etag = "[0-9a-f]{32}-\\w+";
        assertThat(run("ls same/ --values --json").replaceAll(etag, ""))
                .hasLineCount(2)
                .isEqualTo(listed.replaceAll(etag, ""));

        run(0, "put --batch --ttl 5h", listed);
        putAll(0, "{'key':'same/default','value':''}");
        assertThat(run("ls same/ --json")).doesNotContain("\"ttl\":null");
    }

    @Test
    void countersAndDocumentsStayUsable() {
        run("redis INCRBY typed/count 41");
        run("redis JSON.SET typed/document $ {\"a\":1}");
        String listed = run("ls typed/ --values --json");
        run("rm --prefix typed/");

        run(0, "put --batch", listed);

        assertThat(run("incr typed/count")).contains("42");
        assertThat(run("redis JSON.NUMINCRBY typed/document $.a 6")).contains("7");
    }

    @Test
    void aCollectionIsRefusedBeforeAnyWrite() {
        run("put mixed/a text");
        run("redis HSET mixed/b field value");
        String listed = run("ls mixed/ --values --json");
        run("rm --prefix mixed/");

        assertThat(run(2, "put --batch", listed)).contains("line 2 has the type hash", "Nothing was written");
        assertThat(run("ls mixed/")).isEmpty();
    }

    @Test
    void onlyAListedTtlMayBeZero() {
        putAll(0, "{'key':'zero','value':'','ttl':0.000}\n{'key':'after-jq','value':'','ttl':0,'etag':'e'}");
        assertThat(putAll(4, "{'key':'zero','value':'','ttl':0}")).contains("line 1: ttl is '0'");
    }

    @Test
    void anErrorOfTheNodeNamesTheLineAndWhatWasWritten() {
        StringBuilder lines = new StringBuilder("\n");
        for (int line = 2; line < 1_500; line++) {
            lines.append("{'key':'many/").append(line).append("','value':''}\n");
        }

        assertThat(putAll(4, lines + "{'key':'many/last','value':'','ttl':'soon'}"))
                .contains("line 1500: ttl is 'soon'", "Wrote 1000 entries before line 1002, and none from there on");
        assertThat(run("ls many/ --keys")).hasLineCount(1_000);
        assertThat(putAll(4, "\n{'key':'many/2','value':'','ifNoneMatch':'*'}")).contains("many/2 (line 2): ");
    }

    @Test
    void noPartOfALineIsSilentlyLost() {
        assertThat(putAll(2, "{'key':'a','value':''}{'key':'b','value':''}")).contains("line 1 goes on");
        assertThat(putAll(2, "{'key':'a','value':'','key':'b'}")).contains("key twice");
        assertThat(putAll(2, "{'key':'a','value':[]}")).contains("array or object as value");
        assertThat(putAll(2, "{'key':'a','value':'\\ud83c'}")).contains("surrogate pair in value");
    }

    @Test
    void readsFilesThatWereJoinedOrEdited() {
        assertThat(putAll(0, "\ufeff{'key':'one','value':1},\r\n\ufeff{'key':'two','value':''}\u00a0"))
                .hasLineCount(2);
    }
}
