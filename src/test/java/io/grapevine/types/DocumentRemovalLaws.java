package io.grapevine.types;

import static io.grapevine.types.RandomJson.json;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Origin;
import io.grapevine.testkit.TestSize;
import io.grapevine.types.jsonpath.JsonKind;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Two or three replicas edit one document at random and merge in any order, with clocks that differ. Each string that they write is unique, so that its return
 * is noticed. {@code -Dhistories} sets the number of seeds.
 */
final class DocumentRemovalLaws {

    private static final int HISTORIES = Integer.getInteger("histories", 225);
    private static final int STEPS = 50;
    private static final Pattern TOKEN = Pattern.compile("#\\d+#");

    private static final class Replica {

        private Origin origin;
        private long clock;
        private DocumentValue document = DocumentValue.EMPTY;

        Replica(int number, long clock) {
            this.origin = new Origin(0, number + 1);
            this.clock = clock;
        }

        Write write() {
            clock = Math.max(clock, document.timestamp()) + 1;
            return new Write(origin, clock, true);
        }

        void restart() {
            origin = new Origin(0, origin.low() + 100);
        }

        void patch(String patch) {
            document = document.merge(write(), null, json(patch));
        }

        void receive(DocumentValue other) {
            document = (DocumentValue) document.join(other);
        }
    }

    private static final class History {

        private final SplittableRandom random;
        private final List<Replica> replicas = new ArrayList<>();
        /** Versions that are on their way, and arrive in any order. */
        private final List<DocumentValue> sent = new ArrayList<>();
        private final boolean restarts;
        private int tokens;

        History(int seed) {
            random = new SplittableRandom(seed);
            restarts = seed % 3 == 0;
            for (int i = 0; i < 2 + seed % 2; i++) {
                replicas.add(new Replica(i, (1L << 40) + random.nextInt(1_000)));
            }
        }

        <T> T any(List<T> all) {
            return all.get(random.nextInt(all.size()));
        }

        void step() throws InvalidValueException {
            Replica replica = any(replicas);
            if (restarts && random.nextBoolean()) {
                replica.restart();
            }
            if (random.nextInt(5) < 2) {
                replica.receive(sent.isEmpty() || random.nextBoolean() ? any(replicas).document : sent.remove(random.nextInt(sent.size())));
                // A merged value may be stored, as when it gets another ttl.
                replica.document = random.nextBoolean() ? replica.document : decoded(replica.document);
            } else {
                replica.document = edited(replica.document, replica.write());
            }
            if (random.nextInt(6) == 0) {
                sent.add(replica.document);
            }
        }

        private DocumentValue edited(DocumentValue document, Write write) {
            DocumentNode node = document.root();
            if (node == null) {
                return random.nextInt(5) == 0 ? document.set(write, json(value(2))) : document.merge(write, null, json(object(2)));
            }
            while (node.size() > 0 && random.nextInt(3) > 0) {
                node = any(node.children());
            }
            return switch (random.nextInt(9)) {
                case 0, 1 -> document.remove(write, node);
                case 2, 3 -> document.merge(write, null, json(object(3)));
                case 4 -> document.merge(write, node, json(object(2)));
                case 5 -> document.set(write, node, json(value(2)));
                case 6 -> document.clear(write, node);
                default -> switch (node.kind()) {
                    case OBJECT -> document.set(write, node, name().getBytes(StandardCharsets.UTF_8), json(value(1)));
                    case ARRAY -> document.insert(write, node, random.nextInt(node.size() + 1), List.of(json(value(1)), json(token())));
                    case NUMBER -> document.add(write, node, BigDecimal.ONE);
                    default -> document.append(write, node, new byte[] {'!'});
                };
            };
        }

        private String name() {
            return any(List.of("a", "b", "c"));
        }

        private String token() {
            return "\"#" + tokens++ + "#\"";
        }

        private String object(int depth) {
            return "{\"" + name() + "\":" + value(depth - 1) + (random.nextBoolean() ? "" : ",\"" + name() + "\":" + value(depth - 1)) + "}";
        }

        private String value(int depth) {
            return switch (random.nextInt(depth <= 0 ? 5 : 11)) {
                case 0 -> random.nextBoolean() ? "null" : "7";
                case 1, 2, 3, 4 -> token();
                case 5 -> "[" + value(depth - 1) + "]";
                default -> object(depth);
            };
        }

        List<DocumentValue> versions() {
            return Stream.concat(replicas.stream().map(replica -> replica.document), sent.stream()).toList();
        }

        /** Gives all replicas everything, each in another order. */
        void heal() {
            List<DocumentValue> all = replicas.stream().map(replica -> replica.document).toList();
            for (Replica replica : replicas) {
                int first = random.nextInt(all.size());
                for (int i = 0; i < all.size(); i++) {
                    replica.receive(all.get((first + i) % all.size()));
                }
            }
        }
    }

    private static DocumentValue decoded(DocumentValue document) throws InvalidValueException {
        return (DocumentValue) TypedValue.decode(TypedValue.Type.DOCUMENT, document.encode(), 0);
    }

    private static String text(DocumentValue document) {
        DocumentNode root = document.root();
        return root == null ? "" : new String(root.json(), StandardCharsets.UTF_8);
    }

    private static List<String> tokens(byte[] text) {
        return TOKEN.matcher(new String(text, StandardCharsets.ISO_8859_1)).results().map(MatchResult::group).toList();
    }

    /**
     * Adds the strings that only stand behind a concurrent write to the same place. They are not removed, and show if somebody removes just that other write.
     */
    private static void addOutranked(Fields fields, DocumentNode node, Set<String> held) {
        for (Cell cell : node.field().cells()) {
            byte[] id = DocumentEdit.id(cell);
            if (id == null || !Arrays.equals(id, DocumentEdit.id(node.content()))) {
                addAll(fields, cell, held);
            }
        }
        node.children().forEach(child -> addOutranked(fields, child, held));
    }

    private static void addAll(Fields fields, Cell cell, Set<String> held) {
        held.addAll(tokens(requireNonNull(cell.text())));
        byte[] id = DocumentEdit.id(cell);
        if (id != null) {
            fields.visit(fields.rank(id), fields.rank(DocumentNames.behind(id)), part -> part.cells().forEach(each -> addAll(fields, each, held)));
        }
    }

    @Test
    void whatWasGoneOnAllReplicasNeverShowsAgain() throws InvalidValueException {
        int goneCount = 0;
        for (int seed : TestSize.seeds(0, HISTORIES)) {
            History history = new History(seed);
            Set<String> gone = new TreeSet<>();
            Set<String> before = new TreeSet<>();
            for (int step = 0; step <= STEPS; step++) {
                if (step < STEPS) {
                    history.step();
                } else {
                    history.heal();
                }
                Set<String> held = new TreeSet<>();
                for (DocumentValue version : history.versions()) {
                    DocumentNode root = version.root();
                    if (root != null) {
                        assertThat(tokens(root.json()).stream().filter(gone::contains).toList()).as("seed %d, step %d", seed, step).isEmpty();
                        addOutranked(version.fields(), root, held);
                    }
                }
                before.removeAll(held);
                gone.addAll(before);
                before = held;
            }
            goneCount += gone.size();
            for (Replica replica : history.replicas) {
                assertThat(text(decoded(replica.document))).as("seed %d", seed).isEqualTo(text(history.replicas.get(0).document));
            }
        }
        assertThat(goneCount).isGreaterThan(10 * HISTORIES);
    }

    @Test
    void concurrentPatchesFillOneNewObjectWhateverWasRemovedBefore() throws InvalidValueException {
        for (int seed : TestSize.seeds(0, HISTORIES)) {
            History history = new History(seed);
            for (int step = 0; step < STEPS; step++) {
                history.step();
            }
            history.heal();
            Replica first = history.replicas.get(0);
            first.patch("{\"a\":null}");
            boolean isWhole = history.random.nextBoolean();
            first.document = isWhole ? first.document.remove(first.write(), requireNonNull(first.document.root())) : first.document;
            history.heal();
            // The others do not learn that this replica has had such an object in the meantime.
            first.patch("{\"a\":{\"b\":{\"old\":0}}}");
            first.patch("{\"a\":null}");
            for (Replica replica : history.replicas) {
                replica.patch("{\"a\":{\"b\":{\"n" + replica.origin.low() + "\":1}}}");
                replica.patch("{\"a\":{\"b\":{\"m" + replica.origin.low() + "\":1}}}");
            }
            history.heal();
            DocumentNode object = requireNonNull(requireNonNull(requireNonNull(first.document.root()).member(new byte[] {'a'})).member(new byte[] {'b'}));
            assertThat(object.kind()).isEqualTo(JsonKind.OBJECT);
            assertThat(object.children()).as("seed %d: %s", seed, text(first.document)).hasSize(2 * history.replicas.size()).hasSize(object.size());
        }
    }

    @Test
    void aFieldOfARemovedDocumentDoesNotJoinTheNextOne() {
        for (boolean arrivesFirst : new boolean[] {true, false}) {
            Replica one = new Replica(0, 1L << 40);
            Replica other = new Replica(1, 1L << 41);
            one.patch("{\"name\":\"ada\"}");
            other.receive(one.document);
            one.document = (DocumentValue) one.document.cleared(one.write());
            other.patch("{\"card\":{\"number\":4111}}");
            one.receive(arrivesFirst ? other.document : DocumentValue.EMPTY);
            one.patch("{\"name\":\"bob\",\"card\":{}}");
            one.receive(other.document);
            assertThat(text(one.document)).isEqualTo("{\"name\":\"bob\",\"card\":{}}");

            one.patch("{\"card\":{\"type\":1},\"age\":2}");
            assertThat(one.document.size()).as("five values and two anchors").isEqualTo(7);
        }
    }
}
