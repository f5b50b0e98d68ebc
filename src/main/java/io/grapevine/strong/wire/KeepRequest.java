package io.grapevine.strong.wire;

import java.util.List;

/**
 * An operator's choice among the histories that a recovery has split. The receiver forces a generation from its state,
 * if it is still in the kept group.
 *
 * @param settled as {@link RecoveryPoint#settled}
 */
public record KeepRequest(Group kept, List<LogMark> settled) {

    public static KeepRequest read(Input in) {
        return new KeepRequest(Group.read(in), in.list(LogMark::read));
    }

    public void write(Output out) {
        kept.write(out);
        out.list(settled, LogMark::write);
    }
}
