package io.grapevine.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.grapevine.testkit.Patience;
import io.grapevine.testkit.Processes;
import io.grapevine.testkit.SecondStage;
import io.grapevine.testkit.Shell;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel.MapMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a large blob on five processes, of which one is killed while the blob is written, and another one hangs afterwards. In the end, all are restarted. */
@SecondStage
class BlobsIT {

    private static final int NODES = 5;
    /** Those that run to the end. */
    private static final int LEFT = 3;
    private static final int BYTES = 32 << 20;

    @TempDir
    private static Path directory;

    private static Processes processes;
    private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @BeforeAll
    static void start() {
        // The quick compiler, which tests use otherwise, has no machine code for hashes and encryption.
        processes = new Processes(directory, NODES, Map.of("_JAVA_OPTIONS", "-XX:TieredStopAtLevel=4"));
        for (int i = 0; i < NODES; i++) {
            processes.start(i, text -> text.blobs(directory));
        }
        processes.awaitReady(NODES);
        // Each node has to know that the others are ready, or it writes blobs with fewer parts.
        await().atMost(Patience.TIME).until(() -> IntStream.range(0, NODES).allMatch(i ->
                processes.client(i).cluster().path("members").findValues("ready").stream().allMatch(JsonNode::asBoolean)));
    }

    @AfterAll
    static void close() {
        processes.close();
    }

    private static URI blob(int node) {
        return URI.create(processes.client(node).base() + "/v1/blobs/large");
    }

    private static HttpResponse<byte[]> range(int node, int from, int to) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(blob(node)).header("Range", "bytes=" + from + "-" + (to - 1)).timeout(Patience.TIME).build();
        return HTTP.send(request, BodyHandlers.ofByteArray());
    }

    @Test
    void aLargeBlobOutlivesTwoNodes() throws Exception {
        byte[] content = new byte[BYTES];
        new Random(25).nextBytes(content);
        // A node is killed when half of the blob has been sent.
        InputStream body = new Halfway(content, () -> processes.process(4).close());
        BodyPublisher sent = BodyPublishers.fromPublisher(BodyPublishers.ofInputStream(() -> body), BYTES);
        HttpResponse<String> written = HTTP.send(HttpRequest.newBuilder(blob(0)).PUT(sent).build(), BodyHandlers.ofString());
        assertThat(written.statusCode()).as(written.body()).isEqualTo(201);
        processes.awaitEqual(4);
        // A node that hangs takes connections and never answers.
        processes.process(3).signal("STOP");

        SplittableRandom random = new SplittableRandom(25);
        for (int i = 0; i < 20; i++) {
            if (i == 10) {
                processes.process(3).close();
            }
            int from = random.nextInt(BYTES);
            int to = random.nextInt(from, Math.min(BYTES, from + (2 << 20))) + 1;
            HttpResponse<byte[]> part = range(i % LEFT, from, to);
            assertThat(part.statusCode()).isEqualTo(206);
            assertThat(Arrays.equals(part.body(), 0, part.body().length, content, from, to)).as("bytes %s to %s", from, to).isTrue();
        }
        resume(content);
        restartAll();
        HttpResponse<byte[]> whole = range(2, 0, 5 << 20);
        assertThat(Arrays.equals(whole.body(), 0, whole.body().length, content, 0, 5 << 20)).as("after a restart of all nodes").isTrue();
    }

    /** Restarts all that are left. Snapshots keep the manifest, and the parts are files. */
    private static void restartAll() {
        for (int i = 0; i < LEFT; i++) {
            processes.process(i).signal("TERM");
        }
        for (int i = 0; i < LEFT; i++) {
            assertThat(processes.process(i).awaitExit()).isZero();
        }
        for (int i = 0; i < LEFT; i++) {
            processes.start(i, text -> {
                text.gossip().put("joinTimeout", "1s");
                return text.blobs(directory);
            });
        }
        processes.awaitReady(LEFT);
        processes.awaitEqual(LEFT);
    }

    /** A download that broke off goes on where it ended. */
    private static void resume(byte[] content) throws IOException {
        Path file = directory.resolve("download");
        Files.write(file, Arrays.copyOf(content, BYTES / 3));
        Shell.run("curl", "-sS", "--fail", "-C", "-", "-o", file.toString(), blob(1).toString());
        try (RandomAccessFile read = new RandomAccessFile(file.toFile(), "r")) {
            assertThat(read.length()).isEqualTo(BYTES);
            assertThat(read.getChannel().map(MapMode.READ_ONLY, 0, BYTES)).isEqualTo(ByteBuffer.wrap(content));
        }
        // A part of another version stays as it is.
        Files.write(file, new byte[] {1, 2, 3});
        Shell.Outcome other = Shell.attempt("", "curl", "-sS", "--fail", "-C", "-", "-H", "If-Match: \"other\"", "-o", file.toString(), blob(1).toString());
        assertThat(other.status()).as(other.output()).isEqualTo(22);
        assertThat(Files.readAllBytes(file)).containsExactly(1, 2, 3);
    }

    /** A stream that does something when half of it was read. */
    private static final class Halfway extends InputStream {

        private final byte[] content;
        private final Runnable action;
        private int position;

        Halfway(byte[] content, Runnable action) {
            this.content = content;
            this.action = action;
        }

        @Override
        public int read() {
            return position == content.length ? -1 : content[position++] & 0xff;
        }

        @Override
        public int read(byte[] to, int offset, int length) {
            int count = Math.min(length, content.length - position);
            System.arraycopy(content, position, to, offset, count);
            int before = position;
            position += count;
            if (before < content.length / 2 && position >= content.length / 2) {
                action.run();
            }
            return count == 0 ? -1 : count;
        }
    }
}
