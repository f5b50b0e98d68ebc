package io.grapevine.strong.wire;

/** The commands or the replies of a request. This package only carries them. The array is shared, not copied, and must not be changed. */
public final class Payload {

    public static final Payload EMPTY = new Payload(new byte[0]);

    private final byte[] bytes;

    public Payload(byte[] bytes) {
        this.bytes = bytes;
    }

    public static Payload read(Input in) {
        return new Payload(in.bytes());
    }

    public byte[] bytes() {
        return bytes;
    }

    public int size() {
        return bytes.length;
    }
}
