package io.grapevine.docs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.testkit.Cluster;
import io.grapevine.tools.cli.CommandContext;
import io.grapevine.tools.cli.NodeCommands;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Types what docs/DOCUMENTS.md shows, at two nodes, and compares what a reader would see. */
final class DocumentsPageTest {

    private static final Pattern STEP = Pattern.compile("(?m)^\\$ (.*)\n(.*)$");
    private static final Pattern WORD = Pattern.compile("'([^']*)'|(\\S+)");

    @Test
    void aReaderSeesWhatThePageShows() throws Exception {
        try (Cluster cluster = Cluster.empty(2)) {
            cluster.start(config -> config);
            cluster.start(config -> config);
            cluster.awaitReady();
            Matcher steps = STEP.matcher(Files.readString(Path.of("docs/DOCUMENTS.md")));
            int count = 0;
            while (steps.find()) {
                List<String> words = WORD.matcher(steps.group(1)).results().map(word -> word.group(1) == null ? word.group(2) : word.group(1))
                        .map(word -> word.replace("http://127.0.0.1:8002", cluster.client(1).base())).toList();
                assertThat(run(words, cluster)).as(steps.group(1)).isEqualTo(steps.group(2));
                count++;
            }
            assertThat(count).isEqualTo(8);
        }
    }

    private static String run(List<String> words, Cluster cluster) throws Exception {
        if (words.get(0).equals("curl")) {
            assertThat(words.subList(1, 3)).containsExactly("-X", "POST");
            String path = words.get(3).substring(cluster.client(1).base().length());
            String answer = new String(cluster.client(1).call("POST", path, new byte[0]).body(), UTF_8);
            if (path.endsWith("/connect")) {
                cluster.awaitEqual();
            }
            return answer;
        }
        assertThat(words.get(0)).isEqualTo("grapevine");
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        CommandContext context = new CommandContext(Map.of("GRAPEVINE_URL", cluster.client(0).base()), new ByteArrayInputStream(new byte[0]), out, true,
                new PrintWriter(System.err, true, UTF_8));
        assertThat(NodeCommands.execute(context, words.subList(1, words.size()).toArray(String[]::new))).isZero();
        return out.toString(UTF_8).strip();
    }
}
