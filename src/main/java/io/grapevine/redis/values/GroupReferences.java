package io.grapevine.redis.values;

import io.grapevine.redis.resp.Request;
import io.grapevine.redis.stream.StreamGroup;
import io.grapevine.redis.stream.StreamGroup.Changes;
import io.grapevine.types.StreamId;
import io.grapevine.types.StreamValue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the removal of a stream's entry has to do with the consumer groups that have not acknowledged it. */
enum GroupReferences {
    /** The entry goes, and stays pending in the groups. */
    KEEPREF,
    /** The entry goes from the groups, too. */
    DELREF,
    /** The entry goes only if all groups have read and acknowledged it. */
    ACKED;

    /** Null if the argument is none of these words. */
    static @Nullable GroupReferences of(Request request, int index) {
        return request.is(index, "keepref") ? KEEPREF : request.is(index, "delref") ? DELREF : request.is(index, "acked") ? ACKED : null;
    }

    /** Returns whether the entry may go, and notes what that changes in the groups. */
    boolean release(StreamValue stream, List<StreamGroup> groups, StreamId id, Changes changes) {
        if (this == ACKED) {
            return groups.stream().allMatch(group -> group.last().compareTo(id) >= 0 && group.pending(stream, id) == null);
        } else if (this == DELREF) {
            groups.stream().filter(group -> group.pending(stream, id) != null).forEach(group -> changes.remove(group, id));
        }
        return true;
    }
}
