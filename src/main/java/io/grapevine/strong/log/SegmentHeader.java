package io.grapevine.strong.log;

import io.grapevine.strong.wire.Group;
import io.grapevine.strong.wire.Input;
import io.grapevine.strong.wire.Output;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * The beginning of a segment of the log.
 *
 * @param continues whether the state at its beginning is that at the end of the segment before. If not, the segment counts only once its checkpoint is complete
 * @param isRelaxed whether the node acknowledged entries before they were synced
 * @param group the group that the node follows; null if there is none
 * @param isStateOfGroup false if the state came from a file or from another group
 */
record SegmentHeader(boolean continues, boolean isRelaxed, @Nullable Group group, boolean isStateOfGroup) {

    static SegmentHeader read(Input in, String cluster) throws IOException {
        LogFiles.readHeader(in, cluster);
        return new SegmentHeader(in.flag(), in.flag(), in.flag() ? Group.read(in) : null, in.flag());
    }

    void write(Output out, String cluster) {
        LogFiles.writeHeader(out, cluster).flag(continues).flag(isRelaxed).flag(group != null);
        if (group != null) {
            group.write(out);
        }
        out.flag(isStateOfGroup);
    }
}
