package io.grapevine.races;

import io.grapevine.races.Story.Delivery;
import io.grapevine.races.Story.Expiry;
import io.grapevine.races.Story.Start;
import io.grapevine.races.Story.Step;
import io.grapevine.testkit.TestSize;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * One or two requests at each of two nodes, or one at each of three, give a result that the {@link Judge} allows, on
 * all nodes and also after each TTL has passed.
 *
 * <p>A story has 24 variants: four deliveries, rising or falling TTLs, and three nodes that can write its start. The
 * long form runs all of them. CI runs every pair with each delivery, every longer story of two writers in one
 * variant, and a third of those of three. The short form runs every pair in one variant, and a sample of the rest.
 *
 * <p>In a report, {@code counter: add:ttl; A.del B.add} is a family, a start, and the {@link Requests} in the order of
 * their timestamps. Those of the start have the positions 0 and 1, and the others 2 to 5. Request n writes the element
 * {@code en} with the amount 10^n.
 *
 * <ul>
 *   <li>{@code -Draces.family=counter,hash} selects {@link Family families}.
 *   <li>{@code -Draces.length=2} limits the number of concurrent requests at two nodes.
 *   <li>{@code -Draces.story='add:ttl; A.del B.add;'} runs all variants of the stories that contain this pattern.
 *   <li>{@code -Draces.show=10} prints so many stories for each kind of finding.
 * </ul>
 */
class RaceLaws {

    private static final int BATCH_SIZE = 500;
    private static final List<Delivery> DELIVERIES = List.of(Delivery.values());
    private static final int VARIANTS = DELIVERIES.size() * 2 * 3;
    private static final Pattern FILTER = Pattern.compile(System.getProperty("races.story", ""));

    static Stream<Named<Family>> families() {
        String selected = System.getProperty("races.family");
        return Family.ALL.stream()
                .filter(family ->
                        selected == null || List.of(selected.split(",")).contains(family.name()))
                .map(family -> Named.of(family.name(), family));
    }

    @ParameterizedTest
    @MethodSource("families")
    void concurrentRequestsGiveTheResultOfOneServer(Family family) {
        Findings findings = new Findings();
        for (List<Story> alike : stories(family).stream()
                .collect(Collectors.groupingBy(
                        story -> List.of(story.start().expiry(), story.delivery()),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values()) {
            for (int from = 0; from < alike.size(); from += BATCH_SIZE) {
                Batch.play(alike.subList(from, Math.min(alike.size(), from + BATCH_SIZE)), findings);
            }
        }
        System.out.println(family.name() + ": " + findings.summary());
        if (findings.count() > 0) {
            throw new AssertionError(findings.report(Integer.getInteger("races.show", 3)));
        }
    }

    private static List<Story> stories(Family family) {
        List<Story> stories = new ArrayList<>();
        SplittableRandom random = new SplittableRandom(TestSize.seed(1));
        BiConsumer<Start, List<Step>> addVariants = (start, steps) -> {
            int first = random.nextInt(VARIANTS);
            int count = variantCount(steps, random);
            if (!FILTER.pattern().isEmpty()) {
                count = FILTER.matcher(variant(family, start, steps, 0).plot()).find() ? VARIANTS : 0;
            }
            for (int number = first; number < first + count; number++) {
                stories.add(variant(family, start, steps, number));
            }
        };
        for (int length = 2; length <= Integer.getInteger("races.length", 4); length++) {
            family.forEachRace(length, addVariants);
        }
        family.forEachRaceOfThree(addVariants);
        return stories;
    }

    private static int variantCount(List<Step> steps, SplittableRandom random) {
        if (steps.get(steps.size() - 1).node() == Story.C) {
            int lot = random.nextInt(30);
            return TestSize.of(lot == 0 ? 1 : 0, lot < 10 ? 1 : 0, VARIANTS);
        }
        return steps.size() == 2
                ? TestSize.of(1, DELIVERIES.size(), VARIANTS)
                : TestSize.of(random.nextInt(30) == 0 ? 1 : 0, 1, VARIANTS);
    }

    private static Story variant(Family family, Start start, List<Step> steps, int number) {
        return new Story(
                family.name(),
                start,
                steps,
                DELIVERIES.get(number % DELIVERIES.size()),
                number / DELIVERIES.size() % 2 == 0,
                start.expiry() == Expiry.EXPIRED_AT_A ? Story.A : number % 3);
    }
}
