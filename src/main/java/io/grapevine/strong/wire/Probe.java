package io.grapevine.strong.wire;

import io.grapevine.base.Origin;
import java.util.List;

/**
 * What the {@link Mailbox} of one node tells that of another one.
 *
 * @param missedCount how often the sender has missed messages of the receiver
 * @param hears the nodes that the sender hears directly
 * @param logSequence the last envelope that the sender has received in the {@link Lane#LOG} lane
 * @param bulkSequence the same for the {@link Lane#BULK} lane
 */
public record Probe(int missedCount, List<Origin> hears, long logSequence, long bulkSequence) {

    public static Probe read(Input in) {
        return new Probe(in.i32(), in.list(Input::origin), in.i64(), in.i64());
    }

    public void write(Output out) {
        out.i32(missedCount).list(hears, (Origin origin, Output to) -> to.origin(origin)).i64(logSequence).i64(bulkSequence);
    }
}
