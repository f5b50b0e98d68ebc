package io.grapevine.tools.trial;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a {@link Mirror} by following {@code /v1/changes}. It hangs up now and then, also in the middle of a list, and
 * resumes after its last id. It has a thread of its own.
 */
final class FeedFollower implements Runnable {

    private static final int MAX_RETRY_MILLIS = 200;
    private static final int MAX_EVENTS_PER_CONNECTION = 4_000;
    /** Ten missed heartbeats. */
    private static final int SILENCE_MILLIS = 20_000;
    private static final int MAX_LINE_BYTES = 65_536;

    private final Mirror mirror;
    private final FeedsComplete judge;
    private final Credentials credentials;
    private final SplittableRandom random;
    private volatile @Nullable Socket socket;
    private volatile boolean staysConnected;
    private volatile boolean ended;

    FeedFollower(TestedNode node, String prefix, FeedsComplete judge, Credentials credentials,
            SplittableRandom random) {
        this.mirror = new Mirror(node, prefix, judge);
        this.judge = judge;
        this.credentials = credentials;
        this.random = random;
    }

    Mirror mirror() {
        return mirror;
    }

    /** Makes it hang up no more, so that the mirror can be compared with the node. */
    void stayConnected() {
        staysConnected = true;
    }

    void end() {
        ended = true;
        Socket open = socket;
        try {
            if (open != null) {
                open.close();
            }
        } catch (IOException e) {
            // The system closes it.
        }
    }

    @Override
    public void run() {
        try {
            while (!ended) {
                follow();
                Thread.sleep(random.nextInt(MAX_RETRY_MILLIS));
            }
        } catch (InterruptedException e) {
            // The trial ends.
        }
    }

    private void follow() {
        try (Socket to = credentials.connect(mirror.node().http())) {
            socket = to;
            to.setSoTimeout(SILENCE_MILLIS);
            to.getOutputStream().write(request().getBytes(StandardCharsets.UTF_8));
            InputStream from = new BufferedInputStream(to.getInputStream());
            // A node that is stopping refuses, and so does one of a release without the feed.
            if (!ended && Lines.read(from, MAX_LINE_BYTES).startsWith("HTTP/1.1 200")) {
                while (!Lines.read(from, MAX_LINE_BYTES).isEmpty()) {
                    // The headers.
                }
                readEvents(from);
            }
        } catch (MalformedAnswerException e) {
            judge.onMalformed(mirror, e);
        } catch (IOException e) {
            // The node stops, or the trial ends.
        } finally {
            mirror.onDisconnected();
        }
    }

    private String request() {
        String id = mirror.lastId();
        return "GET /v1/changes?list=true&prefix=" + HttpProtocol.encode(mirror.prefix())
                + HttpProtocol.head(mirror.node().http(), credentials.token()) + "accept: application/x-ndjson\r\n"
                + (id.isEmpty() ? "" : "last-event-id: " + id + "\r\n") + "\r\n";
    }

    private void readEvents(InputStream from) throws IOException {
        int eventsLeft = 1 + random.nextInt(MAX_EVENTS_PER_CONNECTION);
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (byte[] chunk = HttpProtocol.readChunk(from); chunk.length > 0; chunk = HttpProtocol.readChunk(from)) {
            for (byte next : chunk) {
                if (next != '\n') {
                    line.write(next);
                } else if (line.size() > 0) {
                    FeedEvent event = FeedEvent.parse(line.toString(StandardCharsets.UTF_8));
                    line.reset();
                    mirror.onEvent(event, System.nanoTime());
                    // A list that is longer than any connection would never end.
                    eventsLeft -= event.kind().equals("exists") && random.nextInt(100) > 0 ? 0 : 1;
                    if (eventsLeft <= 0 && !staysConnected) {
                        return;
                    }
                }
            }
        }
    }
}
