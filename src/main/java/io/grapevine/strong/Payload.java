package io.grapevine.strong;

/** The commands or the replies of a request. This package only carries them. The array is shared, not copied, and must not be changed. */
final class Payload {

    static final Payload EMPTY = new Payload(new byte[0]);

    private final byte[] bytes;

    Payload(byte[] bytes) {
        this.bytes = bytes;
    }

    static Payload read(Input in) {
        return new Payload(in.bytes());
    }

    byte[] bytes() {
        return bytes;
    }

    int size() {
        return bytes.length;
    }
}
