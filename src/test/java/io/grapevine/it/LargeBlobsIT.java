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
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a blob that is larger than the heaps of the processes. {@code -Dgrapevine.blobs.bytes=1073741824} makes it as large as a blob may be. */
@SecondStage
class LargeBlobsIT {

    private static final int NODES = 3;
    private static final int HEAP_MEGABYTES = 64;
    private static final long BYTES = Long.getLong("grapevine.blobs.bytes", 5L * HEAP_MEGABYTES / 4 << 20);
    /** What docs/BLOBS.md says that a node needs for a client with a large blob, on three nodes. */
    private static final long SHARE_BYTES = 4 << 20;
    /** With one more, a quarter of the heap is in use, and the node refuses others. */
    private static final int SLOW_READERS = 3;
    private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @TempDir
    private static Path directory;

    private static Processes processes;

    @BeforeAll
    static void start() throws Exception {
        // The quick compiler, which tests use otherwise, has no machine code for hashes and encryption.
        processes = new Processes(directory, NODES, Map.of("_JAVA_OPTIONS", "-XX:TieredStopAtLevel=4 -Xmx" + HEAP_MEGABYTES + "m"));
        for (int i = 0; i < NODES; i++) {
            processes.start(i, text -> text.blobs(directory));
        }
        processes.awaitReady(NODES);
        // Each node has to know that the others are ready, or it writes blobs with fewer parts.
        await().atMost(Patience.TIME).until(() -> IntStream.range(0, NODES).allMatch(i ->
                processes.client(i).cluster().path("members").findValues("ready").stream().allMatch(JsonNode::asBoolean)));
        HttpRequest put = HttpRequest.newBuilder(blob(0)).PUT(BodyPublishers.fromPublisher(BodyPublishers.ofInputStream(Content::new), BYTES)).build();
        HttpResponse<String> written = HTTP.send(put, BodyHandlers.ofString());
        assertThat(written.statusCode()).as(written.body()).isEqualTo(201);
        processes.awaitEqual(NODES);
    }

    @AfterAll
    static void close() {
        processes.close();
    }

    private static URI blob(int node) {
        return URI.create(processes.client(node).base() + "/v1/blobs/large");
    }

    /** Bytes that follow from their place, so that nobody has to remember them. */
    private static final class Content extends InputStream {

        private long position;

        @Override
        public int read() {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] to, int offset, int length) {
            int count = (int) Math.min(length, BYTES - position);
            int skipped = (int) (position % Long.BYTES);
            ByteBuffer words = ByteBuffer.allocate(skipped + count + Long.BYTES);
            for (long word = position / Long.BYTES; words.position() < skipped + count; word++) {
                words.putLong((word + 1) * 0x9e3779b97f4a7c15L);
            }
            System.arraycopy(words.array(), skipped, to, offset, count);
            position += count;
            return count == 0 && length > 0 ? -1 : count;
        }
    }

    /** Reads a blob from its beginning, and checks all bytes. */
    private static void read(int node, long bytes) throws Exception {
        HttpRequest get = HttpRequest.newBuilder(blob(node)).header("Range", "bytes=0-" + (bytes - 1)).build();
        HttpResponse<InputStream> answer = HTTP.send(get, BodyHandlers.ofInputStream());
        assertThat(answer.statusCode()).isEqualTo(206);
        try (InputStream read = answer.body(); InputStream content = new Content()) {
            long position = 0;
            for (byte[] next = read.readNBytes(1 << 20); next.length > 0; next = read.readNBytes(1 << 20)) {
                assertThat(Arrays.equals(next, content.readNBytes(next.length))).as("%s bytes from %s on", next.length, position).isTrue();
                position += next.length;
            }
            assertThat(position).isEqualTo(bytes);
        }
    }

    @Test
    void aBlobMayBeLargerThanTheHeap() throws Exception {
        read(1, BYTES);
        for (int node = 0; node < NODES; node++) {
            assertThat(processes.process(node).outputOfItsOwn()).doesNotContain("OutOfMemory", "Exception", "ERROR");
        }
    }

    /** A client that takes nothing keeps its share of the heap busy, and nothing else. */
    @Test
    void slowReadersHoldTheirShareAndStopNobody() throws Exception {
        List<Socket> slow = new ArrayList<>();
        long live;
        try {
            for (int i = 0; i < SLOW_READERS; i++) {
                slow.add(beginToRead(0));
            }
            // Other clients read the blob meanwhile, and entries.
            read(0, 16 << 20);
            assertThat(processes.client(0).put("entry", "value")).isEqualTo(201);
            assertThat(processes.client(0).get("entry")).isEqualTo("value");
            awaitTransfers(SLOW_READERS);
            live = liveBytes(0);
        } finally {
            for (Socket each : slow) {
                each.close();
            }
        }
        awaitTransfers(0);
        long held = live - liveBytes(0);
        System.out.printf("%d slow readers held %,d bytes%n", SLOW_READERS, held);
        assertThat(held).isLessThan(SLOW_READERS * SHARE_BYTES);
    }

    private static void awaitTransfers(int count) {
        await().atMost(Patience.TIME).until(() -> processes.client(0).metric("grapevine_blobs_transfers") == count);
    }

    /** Returns a connection on which the answer has begun. */
    private static Socket beginToRead(int node) throws IOException {
        Socket client = new Socket("127.0.0.1", processes.httpPort(node));
        client.getOutputStream().write("GET /v1/blobs/large HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        assertThat(new String(client.getInputStream().readNBytes(12), StandardCharsets.US_ASCII)).isEqualTo("HTTP/1.1 200");
        return client;
    }

    /** What is left on the heap of a node after a complete collection. */
    private static long liveBytes(int node) {
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        String[] lines = Shell.run(jcmd, Long.toString(processes.process(node).pid()), "GC.class_histogram").strip().split("\n");
        return Long.parseLong(lines[lines.length - 1].strip().split(" +")[2]);
    }
}
