package io.grapevine.tools.trial;

import java.util.List;
import java.util.stream.Stream;

/**
 * Where the trial writes: the beginnings of its keys, by what the cluster promises for them. All contain the trial's own name.
 *
 * @param plain keys that all nodes write
 * @param oneWriter keys that one node writes at a time; none without {@code redis.oneWriter}
 * @param atomic keys of Redis clients on which the voters decide
 * @param sources keys that another server keeps
 * @param hasVoters whether there are atomic keys and locks
 */
record KeySpaces(String plain, List<String> oneWriter, List<String> atomic, List<String> sources, boolean hasVoters) {

    KeySpaces {
        oneWriter = List.copyOf(oneWriter);
        atomic = List.copyOf(atomic);
        sources = List.copyOf(sources);
    }

    /** The spaces whose keys are in the lists and the change feeds of the nodes. */
    List<String> listed() {
        return Stream.concat(oneWriter.stream(), Stream.of(plain)).distinct().toList();
    }

    /** The keys that all clients change, where that has one order for all. */
    List<SharedKeys> shared() {
        List<SharedKeys.Kind> strong = List.of(SharedKeys.Kind.NUMBERS, SharedKeys.Kind.LISTS, SharedKeys.Kind.VERSIONS);
        return Stream.concat(oneWriter.stream().flatMap(space -> strong.stream().map(kind -> new SharedKeys(space, kind))),
                hasVoters ? Stream.of(new SharedKeys(plain, SharedKeys.Kind.HTTP_NUMBERS)) : Stream.empty()).toList();
    }
}
