package io.grapevine.protocol;

import io.grapevine.base.Origin;
import io.grapevine.protocol.ReplicationMessage.Announcement;
import io.grapevine.protocol.ReplicationMessage.Dots;
import io.grapevine.protocol.ReplicationMessage.Item;

/**
 * Tracks how many bytes are left while the lists of one message grow. It knows which origins the message has named
 * already, so the count is exact, but for up to two bytes too many for each backdated put.
 *
 * <p>Start with the message with empty lists. Then call {@code tryTake} for each element in the message's order, and
 * add those that fit to the message. Not thread-safe.
 */
public final class ByteBudget {

    private final ByteWriter out = ByteWriter.measuring();
    private final int budgetBytes;
    private int extraBytes;

    /**
     * @param sender the sender of the datagram or frame
     * @param empty the message without elements; its bytes count at once, even if they exceed the budget
     * @param budgetBytes the most bytes for the whole message
     */
    public ByteBudget(Origin sender, NodeMessage empty, int budgetBytes) {
        this.budgetBytes = budgetBytes;
        MessageCodec.write(out, sender, empty);
    }

    /** The bytes that the message takes so far. */
    public int takenBytes() {
        return out.position();
    }

    /** Counts the next element of the message if it fits. Returns whether it did. */
    public boolean tryTake(Item item) {
        out.mark();
        CreationsCodec.measure(out, item);
        ItemCodec.write(out, item);
        return keep();
    }

    /** As {@link #tryTake(Item)}, for an item of which {@code extra} bytes do not count towards the budget. */
    public boolean tryTake(Item item, int extra) {
        extraBytes += extra;
        boolean isTaken = tryTake(item);
        extraBytes -= isTaken ? 0 : extra;
        return isTaken;
    }

    /** How many of the {@link #takenBytes} do not count towards the budget. */
    public int extraBytes() {
        return extraBytes;
    }

    /** See {@link #tryTake(Item)}. */
    public boolean tryTake(Dots dots) {
        out.mark();
        DotsCodec.write(out, dots);
        return keep();
    }

    /** See {@link #tryTake(Item)}. */
    public boolean tryTake(Announcement announcement) {
        out.mark();
        ItemCodec.write(out, announcement);
        return keep();
    }

    /** See {@link #tryTake(Item)}. */
    public boolean tryTake(MemberRecord member) {
        out.mark();
        MemberCodec.write(out, member);
        return keep();
    }

    private boolean keep() {
        if (out.position() - extraBytes <= budgetBytes && out.isAccepted()) {
            return true;
        }
        out.rewind();
        return false;
    }
}
