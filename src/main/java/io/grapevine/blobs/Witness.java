package io.grapevine.blobs;

import io.grapevine.blobs.FairShare.Load;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Looks for its organisation at what the others really keep. In each round, it asks them for random pieces of what they should have. Large parts are asked for more often, so that the
 * share of the pieces that come is the share of the bytes that are there.
 *
 * <p>One node of each organisation does so. It tells all nodes what it has seen, and goes on with that after a restart, or when another one takes its place. Of an organisation of which it
 * has not seen enough, it says nothing. Used on one event loop.
 */
final class Witness {

    /** How many pieces of one organisation a round asks for. */
    static final int PIECES = 4;
    /** How many organisations it asks. */
    static final int MAX_ASKED = 8;
    /** So many pieces are enough to say something. From then on, each new one counts for one in so many. */
    static final int ENOUGH_PIECES = 64;
    /** Credit is an average over about this time. */
    static final long CREDIT_NANOS = TimeUnit.DAYS.toNanos(30);
    /** All nodes are told so often, and when there is something to say of another organisation. */
    static final long PUBLISH_NANOS = TimeUnit.MINUTES.toNanos(10);

    private final SharingNode node;
    private final Random random;
    private Map<String, Sample> seen = new TreeMap<>();
    private Set<String> told = Set.of();
    /** Whether this node did the last round for its organisation. */
    private boolean speaks;
    private long lastNanos;
    private long publishedNanos;

    Witness(SharingNode node, Random random) {
        this.node = node;
        this.random = random;
    }

    /** What is known of another organisation, from so many pieces. */
    private record Sample(Observation observation, int pieces) {

        static final Sample NOTHING = new Sample(new Observation(0, 0), 0);

        boolean isEnough() {
            return pieces >= ENOUGH_PIECES;
        }
    }

    /** A piece that an organisation should have. */
    private record Piece(Blob blob, int position, int index) {}

    /** Chooses pieces of one organisation, while it is shown all that it should have. */
    private static final class Choice {
        final Piece[] pieces = new Piece[PIECES];
        long bytes;

        /** Takes a part in place of those chosen before, each with the probability that it needs in the end. */
        void offer(Blob blob, int position, long columnBytes, SplittableRandom random) {
            bytes += columnBytes;
            for (int i = 0; i < PIECES; i++) {
                if (random.nextDouble() * bytes < columnBytes) {
                    pieces[i] = new Piece(blob, position, random.nextInt(blob.manifest().layout().stripes()));
                }
            }
        }
    }

    /** Does one round. To be called about once a minute, and not before the last round has ended. */
    Future<Void> round() {
        String own = node.speaksFor();
        if (own == null) {
            speaks = false;
            return Future.succeededFuture();
        }
        long now = node.nanos();
        if (!speaks) {
            takeOver(own, now);
        }
        long passedNanos = now - lastNanos;
        lastNanos = now;
        return node.work(() -> choose(own)).compose(this::ask).compose(returned -> node.work(() -> {
            conclude(own, passedNanos, returned);
            return null;
        }));
    }

    private void takeOver(String own, long now) {
        speaks = true;
        lastNanos = now;
        publishedNanos = now;
        seen = new TreeMap<>();
        node.published().getOrDefault(own, Map.of()).forEach((other, observation) -> seen.put(other, new Sample(observation, ENOUGH_PIECES)));
        told = Set.copyOf(seen.keySet());
    }

    private Map<String, List<Piece>> choose(String own) {
        Map<String, String> organisations = node.organisations();
        Map<String, Choice> choices = new TreeMap<>();
        // Each part takes several numbers, and those that nobody can guess are slow to make. The seed is one of them.
        SplittableRandom numbers = new SplittableRandom(random.nextLong());
        node.blobs(blob -> {
            BlobManifest manifest = blob.manifest();
            long bytes = blob.org().isEmpty() ? 0 : manifest.layout().columnBytes();
            for (int position = 0; bytes > 0 && position < manifest.columns(); position++) {
                String keeper = organisations.get(manifest.holders().get(position));
                if (keeper != null && !keeper.equals(own) && !keeper.equals(blob.org())) {
                    choices.computeIfAbsent(keeper, each -> new Choice()).offer(blob, position, bytes, numbers);
                }
            }
        });
        List<String> asked = new ArrayList<>(choices.keySet());
        Collections.shuffle(asked, random);
        Map<String, List<Piece>> chosen = new TreeMap<>();
        asked.stream().limit(MAX_ASKED).forEach(each -> chosen.put(each, List.of(Objects.requireNonNull(choices.get(each)).pieces)));
        return chosen;
    }

    /** Returns which of the pieces came. */
    private Future<Map<String, List<Boolean>>> ask(Map<String, List<Piece>> chosen) {
        Map<String, List<Boolean>> returned = new TreeMap<>();
        List<Future<Boolean>> answers = new ArrayList<>();
        chosen.forEach((organisation, pieces) -> {
            List<Boolean> ofOne = new ArrayList<>();
            returned.put(organisation, ofOne);
            pieces.forEach(piece -> answers.add(node.returns(piece.blob, piece.position, piece.index).onSuccess(ofOne::add)));
        });
        return Future.join(answers).transform(done -> Future.succeededFuture(returned));
    }

    private void conclude(String own, long passedNanos, Map<String, List<Boolean>> returned) {
        Map<String, String> organisations = node.organisations();
        Map<String, Load> loads = FairShare.loads(node.holdings(), organisations);
        FairShare agreed = new FairShare(loads, node.published(), 0);
        loads.keySet().forEach(other -> seen.putIfAbsent(other, Sample.NOTHING));
        seen.remove(own);
        seen.replaceAll((other, before) ->
                after(before, loads.getOrDefault(other, Load.NONE), returned.getOrDefault(other, List.of()), passedNanos, agreed.of(other).credit()));
        seen.entrySet().removeIf(each -> !loads.containsKey(each.getKey()) && each.getValue().observation.credit() == 0);
        Map<String, Observation> telling = new TreeMap<>();
        seen.forEach((other, each) -> {
            if (each.isEnough()) {
                telling.put(other, each.observation);
            }
        });
        if (!telling.keySet().equals(told) || lastNanos - publishedNanos >= PUBLISH_NANOS) {
            told = Set.copyOf(telling.keySet());
            publishedNanos = lastNanos;
            node.publish(own, telling);
        }
    }

    /**
     * What is known of an organisation after a round.
     *
     * @param pieces whether each piece came that it was asked for
     * @param agreedCredit what others have seen
     */
    private static Sample after(Sample before, Load load, List<Boolean> pieces, long passedNanos, long agreedCredit) {
        double returned = before.observation.returned();
        int count = before.pieces;
        for (boolean came : pieces) {
            count = Math.min(count + 1, ENOUGH_PIECES);
            returned += ((came ? 1 : 0) - returned) / count;
        }
        double surplus = load.assigned() * returned - load.uses();
        double credit = before.observation.credit();
        if (before.isEnough()) {
            credit += (surplus - credit) * Math.min(1, (double) passedNanos / CREDIT_NANOS);
        } else {
            // It was earned before this organisation looked. What the others say is believed as far as there is something to see.
            credit = Math.min(agreedCredit, surplus);
        }
        return new Sample(new Observation(returned, Math.max(0, (long) credit)), count);
    }
}
