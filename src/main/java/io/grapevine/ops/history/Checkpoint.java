package io.grapevine.ops.history;

import io.grapevine.base.merkle.TreeHasher;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;

/** The signed state of a log at some time: how many records it has, and the root of their tree (c2sp.org/tlog-checkpoint). */
public final class Checkpoint {

    /** Longer ones are refused. Witnesses may have added signatures. */
    static final int MAX_BYTES = 64 << 10;

    private static final String DASH = "\u2014 ";

    private final long size;
    private final byte[] root;
    private final String note;

    Checkpoint(long size, byte[] root, String note) {
        this.size = size;
        this.root = root;
        this.note = note;
    }

    static String text(String name, long size, byte[] root) {
        return name + '\n' + size + '\n' + Base64.getEncoder().encodeToString(root) + '\n';
    }

    /**
     * Reads a checkpoint, and checks that the log has signed it.
     *
     * @throws IllegalArgumentException if it is none; the message is for people
     */
    public static Checkpoint parse(String note, PublicKey key) {
        int end = note.lastIndexOf("\n\n") + 1;
        List<String> lines = note.substring(0, end).lines().toList();
        if (end == 0 || lines.size() < 3 || !lines.get(1).matches("0|[1-9][0-9]{0,17}")) {
            throw new IllegalArgumentException("it is not a checkpoint of an audit log");
        }
        if (!lines.get(0).equals(key.name())) {
            throw new IllegalArgumentException("it is a checkpoint of " + lines.get(0) + ", not of " + key.name());
        }
        byte[] text = note.substring(0, end).getBytes(StandardCharsets.UTF_8);
        if (note.substring(end + 1).lines().noneMatch(line -> isSignature(line, text, key))) {
            throw new IllegalArgumentException("the key of the log has not signed it");
        }
        byte[] root = decode(lines.get(2));
        if (root.length != TreeHasher.BYTES) {
            throw new IllegalArgumentException("its root is not a SHA-256 hash");
        }
        return new Checkpoint(Long.parseLong(lines.get(1)), root, note);
    }

    private static boolean isSignature(String line, byte[] text, PublicKey key) {
        String head = DASH + key.name() + ' ';
        byte[] signature = line.startsWith(head) ? decode(line.substring(head.length())) : new byte[0];
        return signature.length > 4 && Arrays.equals(key.id(), Arrays.copyOf(signature, 4))
                && key.hasSigned(text, Arrays.copyOfRange(signature, 4, signature.length));
    }

    /** Only the one text that the bytes have is decoded; others give nothing. */
    private static byte[] decode(String base64) {
        try {
            byte[] bytes = Base64.getDecoder().decode(base64);
            return Base64.getEncoder().encodeToString(bytes).equals(base64) ? bytes : new byte[0];
        } catch (IllegalArgumentException e) {
            return new byte[0];
        }
    }

    /** How many records the log had. */
    public long size() {
        return size;
    }

    byte[] root() {
        return root.clone();
    }

    /** The root of the tree, in Base64. */
    public String rootHash() {
        return Base64.getEncoder().encodeToString(root);
    }

    /** The signed note, as it was written. */
    public String note() {
        return note;
    }
}
