package io.grapevine.testkit;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Damages a text token by token, so that it often stays valid. It also repeats and nests pieces up to a given size,
 * which finds recursion without a limit, and memory or work that grows faster than the input.
 */
final class TextMutator {

    private static final Pattern TOKEN = Pattern.compile("\\w+|\r\n|.", Pattern.DOTALL);
    private static final List<String> NUMBERS = List.of(
            "0",
            "-1",
            "255",
            "65536",
            "2147483647",
            "-2147483648",
            "4294967296",
            "9007199254740991",
            "9223372036854775807",
            "-9223372036854775808",
            "1e308",
            "1e999999999",
            "1e-2147483648",
            "0.5");

    private TextMutator() {}

    static byte[] mutate(RandomGenerator random, List<byte[]> samples, int maxBytes) {
        List<String> tokens = tokens(pick(random, samples));
        for (int count = random.nextInt(3); count > 0; count--) {
            int at = random.nextInt(tokens.size());
            switch (random.nextInt(4)) {
                case 0 -> tokens.set(at, "");
                case 1 -> tokens.set(at, pick(random, tokens(pick(random, samples))));
                case 2 -> tokens.add(at, pick(random, tokens));
                default ->
                    tokens.replaceAll(
                            token -> token.matches("\\d+") && random.nextInt(3) == 0 ? pick(random, NUMBERS) : token);
            }
        }
        if (random.nextInt(4) == 0) {
            int times = 1 + (int) Math.pow(maxBytes, random.nextDouble());
            List<Integer> places = new ArrayList<>(List.of(join(random, tokens, 0)));
            if (random.nextBoolean() && places.get(0) + 1 < tokens.size()) {
                places.add(join(random, tokens, places.get(0) + 1));
            }
            int fitting = maxBytes
                    / (1
                            + places.stream()
                                    .mapToInt(at -> tokens.get(at).length())
                                    .sum());
            places.forEach(at -> tokens.set(at, tokens.get(at).repeat(Math.min(times, fitting))));
        }
        byte[] text = String.join("", tokens).getBytes(ISO_8859_1);
        return text.length > 0 && random.nextInt(5) == 0
                ? Mutator.mutate(random, text, 0, 0, pick(random, samples))
                : text;
    }

    /** Makes one token of a few that follow each other, and returns its index. */
    private static int join(RandomGenerator random, List<String> tokens, int minIndex) {
        int at = random.nextInt(minIndex, tokens.size());
        for (int more = random.nextBoolean() ? 0 : random.nextInt(8); more > 0 && at + 1 < tokens.size(); more--) {
            tokens.set(at, tokens.get(at) + tokens.remove(at + 1));
        }
        return at;
    }

    private static List<String> tokens(byte[] text) {
        return new ArrayList<>(TOKEN.matcher(new String(text, ISO_8859_1))
                .results()
                .map(MatchResult::group)
                .toList());
    }

    private static <T> T pick(RandomGenerator random, List<T> some) {
        return some.get(random.nextInt(some.size()));
    }
}
