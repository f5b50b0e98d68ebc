package io.grapevine.redis.rdb;

import java.io.IOException;

/** Finds the end of a value in a file of Redis or Valkey, which does not store its length. {@link RdbDecoder} has the meaning of its parts. */
final class RdbValueSkipper {

    private static final int ID_BYTES = 2 * Long.BYTES;

    private RdbValueSkipper() {}

    /** Returns false if it does not know the type. */
    static boolean skip(RdbInput in, int type, boolean isOfValkey) throws IOException, RdbFileException {
        if (isOfValkey && type > RdbDecoder.VALKEY_HASH_WITH_DEADLINES || !isOfValkey && type == RdbDecoder.VALKEY_HASH_WITH_DEADLINES) {
            return false;
        }
        switch (type) {
            case RdbWriter.STRING, RdbDecoder.LIST_AS_ZIPLIST, RdbDecoder.SET_OF_INTEGERS, RdbDecoder.SORTED_SET_AS_ZIPLIST, RdbDecoder.HASH_AS_ZIPLIST,
                    RdbDecoder.HASH_AS_LISTPACK, RdbDecoder.SORTED_SET_AS_LISTPACK, RdbDecoder.SET_AS_LISTPACK -> in.skipText();
            case RdbWriter.LIST, RdbWriter.SET, RdbDecoder.LIST_AS_ZIPLISTS -> skipElements(in, 0, 1, 0);
            case RdbWriter.HASH -> skipElements(in, 0, 2, 0);
            case RdbWriter.SORTED_SET -> skipElements(in, 0, 1, Double.BYTES);
            case RdbDecoder.LIST_AS_LISTPACKS -> skipElements(in, 1, 1, 0);
            case RdbDecoder.VALKEY_HASH_WITH_DEADLINES -> skipElements(in, 0, 2, Long.BYTES);
            case RdbWriter.HASH_WITH_DEADLINES -> {
                in.skip(Long.BYTES);
                skipElements(in, 1, 2, 0);
            }
            case RdbDecoder.HASH_WITH_DEADLINES_AS_LISTPACK -> {
                in.skip(Long.BYTES);
                in.skipText();
            }
            case RdbDecoder.SORTED_SET_AS_TEXT -> skipScoresAsText(in);
            case RdbStream.STREAM, RdbStream.STREAM_WITH_COUNTS, RdbStream.STREAM_WITH_ACTIVE_CONSUMERS, RdbStream.STREAM_WITH_PRODUCERS,
                    RdbStream.STREAM_WITH_RETURNED_ENTRIES -> skipStream(in, type);
            default -> {
                return false;
            }
        }
        return true;
    }

    /** A number of elements, each of so many counts, texts and further bytes. */
    private static void skipElements(RdbInput in, int counts, int texts, int bytes) throws IOException, RdbFileException {
        for (long left = in.count(); left > 0; left--) {
            in.skipCounts(counts);
            for (int i = 0; i < texts; i++) {
                in.skipText();
            }
            in.skip(bytes);
        }
    }

    private static void skipScoresAsText(RdbInput in) throws IOException, RdbFileException {
        for (long left = in.count(); left > 0; left--) {
            in.skipText();
            int length = in.u8();
            in.skip(length < RdbDecoder.FIRST_SCORE_WITHOUT_DIGITS ? length : 0);
        }
    }

    private static void skipStream(RdbInput in, int type) throws IOException, RdbFileException {
        skipElements(in, 0, 2, 0);
        in.skipCounts(type == RdbStream.STREAM ? 3 : 8);
        for (long groups = in.count(); groups > 0; groups--) {
            skipGroup(in, type);
        }
        if (type >= RdbStream.STREAM_WITH_PRODUCERS) {
            in.skipCounts(2);
            for (long producers = in.count(); producers > 0; producers--) {
                in.skipText();
                for (long sent = in.count(); sent > 0; sent--) {
                    in.skipText();
                    in.skipCounts(2);
                }
            }
            in.skipCounts(2);
        }
    }

    private static void skipGroup(RdbInput in, int type) throws IOException, RdbFileException {
        in.skipText();
        in.skipCounts(type == RdbStream.STREAM ? 2 : 3);
        for (long pending = in.count(); pending > 0; pending--) {
            in.skip(ID_BYTES + Long.BYTES);
            in.count();
        }
        for (long consumers = in.count(); consumers > 0; consumers--) {
            in.skipText();
            in.skip(type >= RdbStream.STREAM_WITH_ACTIVE_CONSUMERS ? 2 * Long.BYTES : Long.BYTES);
            skipElements(in, 0, 0, ID_BYTES);
        }
        if (type >= RdbStream.STREAM_WITH_RETURNED_ENTRIES) {
            skipElements(in, 0, 0, ID_BYTES);
        }
    }
}
