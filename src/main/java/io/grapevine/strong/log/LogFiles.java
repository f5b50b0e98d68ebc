package io.grapevine.strong.log;

import io.grapevine.strong.wire.Input;
import io.grapevine.strong.wire.Output;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The names of the files in a {@link LogDisk}. Segment <i>n</i> of the log is {@code n.log}. The checkpoint {@code n.state} has the state as it was at some
 * time after that segment began, and makes all files with lower numbers obsolete.
 */
final class LogFiles {

    /** The version of the format, which is the fifth byte of the first batch of each file. */
    static final int FORMAT = 1;
    /** A checkpoint has this name until it is complete. */
    static final String UNFINISHED = "state.tmp";
    static final String LOG = ".log";
    static final String STATE = ".state";
    /** Added to the names of files that are kept for a person to look at. */
    static final String DAMAGED = ".damaged";

    /** "GVRL" */
    static final int MAGIC = 0x4756524c;
    private static final int DIGITS = 12;
    private static final Pattern NAME = Pattern.compile("[0-9]{" + DIGITS + "}\\..*");

    private LogFiles() {}

    static String name(long number, String suffix) {
        return String.format(Locale.ROOT, "%0" + DIGITS + "d%s", number, suffix);
    }

    /** The numbers of the files whose names end with a suffix. */
    static NavigableSet<Long> numbers(List<String> names, String suffix) {
        return names.stream().filter(name -> NAME.matcher(name).matches() && name.endsWith(suffix)).map(LogFiles::number)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The names of the checkpoints and the segments whose numbers are below the given ones. */
    static List<String> below(List<String> names, long checkpoint, long segment) {
        return Stream.concat(numbers(names, STATE).headSet(checkpoint).stream().map(number -> name(number, STATE)),
                numbers(names, LOG).headSet(segment).stream().map(number -> name(number, LOG))).toList();
    }

    static long number(String name) {
        return Long.parseLong(name.substring(0, DIGITS));
    }

    static Output writeHeader(Output out, String cluster) {
        return out.i32(MAGIC).u8(FORMAT).text(cluster);
    }

    /** @throws IOException if this node cannot use the file */
    static void readHeader(Input in, String cluster) throws IOException {
        if (in.i32() != MAGIC) {
            throw new IOException("it is not a Raft log file");
        }
        int format = in.u8();
        if (format != FORMAT) {
            throw new IOException("it has format " + format + ", and this release reads format " + FORMAT);
        }
        String writer = in.text();
        if (!writer.equals(cluster)) {
            throw new IOException("it belongs to the cluster \"" + writer + "\", not to \"" + cluster + '"');
        }
    }
}
