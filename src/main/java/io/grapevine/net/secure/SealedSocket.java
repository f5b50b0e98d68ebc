package io.grapevine.net.secure;

import io.grapevine.base.ClusterKey;
import io.netty.buffer.Unpooled;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.buffer.BufferInternal;
import io.vertx.core.net.NetSocket;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One end of a connection between two nodes. It sends and receives frames that are encrypted and authenticated with the secret of the cluster, or with
 * the cluster's name if it has none.
 *
 * <p>The end that opens a connection sends {@code ff ff ff ff}, which begins no frame of {@code io.grapevine.net.tcp}, a version and its random bytes. The
 * other end answers with its own random bytes. Then both send frames: a length in four bytes, and the sealed content.
 *
 * <p>Used on the event loop of its socket. Long frames are encrypted and decrypted on worker threads.
 */
public final class SealedSocket {

    /**
     * What this end knows.
     *
     * @param keys the secrets of the cluster. This end opens connections with the first one, and accepts all.
     */
    public record Secrets(String cluster, List<ClusterKey> keys) {}

    /** The longest content: a piece of a blob's column, its path and some numbers. */
    private static final int MAX_FRAME_BYTES = (256 << 10) + 2_048;
    /** The longest first frame that is accepted, because its sender is not authenticated yet. */
    private static final int MAX_FIRST_FRAME_BYTES = 4_096;
    /** How many frames wait to be handled before the socket is not read any more. */
    private static final int MAX_WAITING = 2;

    /** To encrypt so much takes less time than to hand it to another thread. */
    private static final int SHORT_BYTES = 8_192;

    /** So much is encrypted at a time, and only when the socket has taken the frames before. The other end then decrypts one batch while this end encrypts the next. */
    private static final int BATCH_BYTES = 256 << 10;
    private static final byte[] OTHER_PROTOCOL = {-1, -1, -1, -1};
    private static final SecureRandom RANDOM = new SecureRandom();

    private final byte version;
    private final NetSocket socket;
    private final WorkerExecutor workers;
    private final Secrets secrets;
    /** What this end adds to the keys of the connection. */
    private final byte[] random = new byte[FrameCipher.RANDOM_BYTES];
    private final boolean opened;
    private final Function<ByteBuffer, Future<?>> receiver;
    private final SealedFrameReader records;
    /** One for each secret that the other end may use, until it has sent a frame. */
    private List<FrameCipher> ciphers = List.of();
    private boolean authenticated;
    /** Whether the next record is a frame, and not the length of one. */
    private boolean lengthKnown;
    private final Queue<byte[]> received = new ArrayDeque<>();
    private boolean receiving;
    private final Queue<Outgoing> outgoing = new ArrayDeque<>();
    private boolean sending;
    private long unwrittenBytes;
    private boolean closed;

    /** A frame that has not been sent, and what completes when it was. */
    private record Outgoing(List<ByteBuffer> parts, Promise<Void> sent) {}

    /**
     * @param version tells what the connection is for, and in which form
     * @param opened whether this end opened the connection
     * @param receiver handles the frames of the other end, one after the other. If its future fails, the connection is closed.
     */
    public SealedSocket(byte version, NetSocket socket, WorkerExecutor workers, Secrets secrets, boolean opened, Function<ByteBuffer, Future<?>> receiver,
            Runnable onClosed) {
        this.version = version;
        this.socket = socket;
        this.workers = workers;
        this.secrets = secrets;
        this.opened = opened;
        this.receiver = receiver;
        this.records = new SealedFrameReader(opened ? FrameCipher.RANDOM_BYTES : 1 + FrameCipher.RANDOM_BYTES, this::onRecord);
        RANDOM.nextBytes(random);
        socket.exceptionHandler(failure -> close());
        socket.closeHandler(end -> {
            closed = true;
            fail();
            onClosed.run();
        });
        socket.handler(records::read);
        if (opened) {
            socket.write(Buffer.buffer(OTHER_PROTOCOL).appendByte(version).appendBytes(random));
        }
    }

    /** Handles bytes that arrived before this object got the socket. */
    public void begin(Buffer rest) {
        records.read(rest);
    }

    /** Whether the other end has proved that it knows the secret. */
    public boolean isAuthenticated() {
        return authenticated;
    }

    /** Sends a frame. Completes when the system has taken it. The parts must not be changed before. */
    public Future<Void> send(List<ByteBuffer> parts) {
        Promise<Void> sent = Promise.promise();
        if (closed) {
            sent.fail(new IOException("the connection is closed"));
        } else {
            outgoing.add(new Outgoing(parts, sent));
            sendNext();
        }
        return sent.future();
    }

    public void close() {
        if (!closed) {
            closed = true;
            socket.close();
            fail();
        }
    }

    private void fail() {
        received.clear();
        for (Outgoing next = outgoing.poll(); next != null; next = outgoing.poll()) {
            next.sent.fail(new IOException("the connection was closed"));
        }
    }

    // ---- sending

    private void sendNext() {
        if (sending || ciphers.isEmpty() || outgoing.isEmpty() || unwrittenBytes > BATCH_BYTES) {
            return;
        }
        List<Outgoing> next = new ArrayList<>();
        long bytes = 0;
        while (!outgoing.isEmpty() && bytes < BATCH_BYTES) {
            next.add(outgoing.remove());
            bytes += next.get(next.size() - 1).parts.stream().mapToLong(ByteBuffer::remaining).sum();
        }
        FrameCipher cipher = ciphers.get(0);
        if (bytes <= SHORT_BYTES) {
            sending = true;
            next.forEach(frame -> write(cipher.seal(frame.parts), frame.sent));
            sending = false;
            sendNext();
            return;
        }
        sending = true;
        workers.executeBlocking(() -> next.stream().map(frame -> cipher.seal(frame.parts)).toList(), false).onComplete(sealed -> {
            for (int i = 0; i < next.size(); i++) {
                Promise<Void> sent = next.get(i).sent;
                if (closed || sealed.failed()) {
                    sent.fail(new IOException("the connection was closed", sealed.cause()));
                } else {
                    write(sealed.result().get(i), sent);
                }
            }
            sending = false;
            sendNext();
        });
    }

    private void write(byte[] sealed, Promise<Void> sent) {
        int bytes = sealed.length;
        unwrittenBytes += bytes;
        socket.write(BufferInternal.buffer(Unpooled.wrappedBuffer(sealed))).onComplete(written -> {
            unwrittenBytes -= bytes;
            sent.handle(written);
            sendNext();
        });
    }

    // ---- receiving

    /** Returns the length of the next record. */
    private int onRecord(byte[] record) {
        if (closed) {
            return Integer.BYTES;
        }
        if (ciphers.isEmpty()) {
            onRandom(record);
        } else if (lengthKnown) {
            lengthKnown = false;
            received.add(record);
            if (received.size() >= MAX_WAITING) {
                socket.pause();
            }
            receiveNext();
        } else {
            int length = ByteBuffer.wrap(record).getInt();
            if (length > FrameCipher.TAG_BYTES && length <= FrameCipher.TAG_BYTES + (authenticated || opened ? MAX_FRAME_BYTES : MAX_FIRST_FRAME_BYTES)) {
                lengthKnown = true;
                return length;
            }
            close();
        }
        return Integer.BYTES;
    }

    private void onRandom(byte[] record) {
        byte[] other = Arrays.copyOfRange(record, record.length - FrameCipher.RANDOM_BYTES, record.length);
        if (opened) {
            ciphers = List.of(FrameCipher.of(secrets.keys.get(0), secrets.cluster, true, random, other));
        } else if (record[0] == version) {
            ciphers = secrets.keys.stream().map(key -> FrameCipher.of(key, secrets.cluster, false, other, random)).toList();
            socket.write(Buffer.buffer(random));
        } else {
            close();
        }
        sendNext();
    }

    private void receiveNext() {
        byte[] frame = receiving || closed ? null : received.poll();
        if (frame == null) {
            return;
        }
        receiving = true;
        (frame.length <= SHORT_BYTES ? openNow(frame) : workers.executeBlocking(() -> open(frame), false))
                .compose(content -> {
                    authenticated = true;
                    return closed ? Future.succeededFuture() : receiver.apply(content);
                })
                .onComplete(handled -> {
                    receiving = false;
                    if (handled.failed()) {
                        close();
                    } else if (!closed) {
                        receiveNext();
                        if (received.size() < MAX_WAITING) {
                            socket.resume();
                        }
                    }
                });
    }

    private Future<ByteBuffer> openNow(byte[] frame) {
        try {
            return Future.succeededFuture(open(frame));
        } catch (IOException e) {
            return Future.failedFuture(e);
        }
    }

    /** Decrypts a frame. The first one shows which of the secrets the other end uses. */
    private ByteBuffer open(byte[] frame) throws IOException {
        for (FrameCipher cipher : ciphers) {
            @Nullable ByteBuffer content = cipher.open(frame);
            if (content != null) {
                ciphers = List.of(cipher);
                return content;
            }
        }
        throw new IOException("a frame was sealed with another secret, or is damaged");
    }
}
