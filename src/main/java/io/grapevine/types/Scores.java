package io.grapevine.types;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Scores of a sorted set as texts, which is how {@link Cell} holds them. */
final class Scores {

    private static final byte[] INFINITE = "inf".getBytes(StandardCharsets.ISO_8859_1);
    private static final byte[] MINUS_INFINITE = "-inf".getBytes(StandardCharsets.ISO_8859_1);

    private Scores() {}

    static byte[] text(double score) {
        if (Double.isInfinite(score)) {
            return score > 0 ? INFINITE : MINUS_INFINITE;
        }
        long integer = (long) score;
        String text = integer == score && Math.abs(integer) < Long.MAX_VALUE ? Long.toString(integer) : Double.toString(score);
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    static boolean isScore(byte @Nullable [] text) {
        return text != null && (isInfinite(text) || Decimals.decimal(text) != null);
    }

    static double score(Cell content) {
        byte[] text = content.text();
        if (text != null && (content.sum() == null || isInfinite(text))) {
            return score(text);
        }
        return toDouble(content.total());
    }

    /** Reads what {@link #text} has written. */
    static double score(byte[] text) {
        Long integer = ValueWriter.integer(text);
        if (integer != null && Math.abs(integer) <= Decimals.MAX_EXACT_DOUBLE) {
            // The usual case, without a BigDecimal.
            return integer;
        }
        if (isInfinite(text)) {
            return text[0] != '-' ? Double.POSITIVE_INFINITY : Double.NEGATIVE_INFINITY;
        }
        return toDouble(Decimals.decimal(text));
    }

    private static double toDouble(@Nullable BigDecimal number) {
        return number == null ? 0 : number.doubleValue();
    }

    private static boolean isInfinite(byte[] text) {
        return Arrays.equals(text, INFINITE) || Arrays.equals(text, MINUS_INFINITE);
    }
}
