package io.grapevine.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests what the list of left-out tests finds wrong with the output of Valkey's {@code runtest}. */
final class LeftOutTestsTest {

    private static final String OTHERS = """
            Starting test server at port 10032
            [ready]: 4711
            [skip]: takes long
            [skip]: pushes [to a list]
            [ok]: reads (12 ms)
            [ok]: writes twice (0 ms)
            [err]: writes twice in tests/unit/some.tcl
            Expected '1' to be equal to '2'
            [ignore]: with replicas: Tag: needs:repl denied
            [1/1 done]: unit/some (1 seconds)

                               The End

            *** [err]: writes twice in tests/unit/some.tcl
            """;
    private static final String FAILING = """
            [skip]: reads
            [err]: pushes [to a list] in tests/unit/some.tcl
            ERR 'lpush' is not supported
            [1/1 done]: unit/some (1 seconds)
            """;

    private static List<String> problems(String others, String failing, String... lines) {
        return new LeftOutTests(List.of(lines), false).problems("some", ValkeyOutcome.of(others), ValkeyOutcome.of(failing));
    }

    @Test
    void readsOnlyTheSectionOfOneKindOfKeys() {
        List<String> lines = List.of("Never", "  some: a", "[merged keys]", "No groups", "  some: b", "[strong keys]", "There are replicas", "  some: c");
        assertThat(new LeftOutTests(lines, false).all("some")).containsExactly("a", "b");
        assertThat(new LeftOutTests(lines, true).all("some")).containsExactly("a", "c");
    }

    @Test
    void readsTheList() {
        LeftOutTests list = new LeftOutTests(List.of("# a comment", "There are no lists", "  some: pushes [to a list]", "", "Not run: it is too slow",
                "  some: takes long", "  other: reads", "For another reason", "  some: a: b"), false);
        assertThat(list.all("some")).containsExactly("pushes [to a list]", "takes long", "a: b");
        assertThat(list.failing("some")).containsExactly("pushes [to a list]", "a: b");
        assertThat(list.failing("other")).isEmpty();
        assertThatThrownBy(() -> new LeftOutTests(List.of("There are no lists", "  some: reads", "  some: reads"), false)).hasMessageContaining("there twice");
        assertThatThrownBy(() -> new LeftOutTests(List.of("  some: reads"), false)).hasMessageContaining("no reason");
    }

    @Test
    void acceptsFailuresThatAreInTheList() {
        String[] list = {"There are no lists", "  some: pushes [to a list]", "Not run: too slow", "  some: takes long"};
        assertThat(problems(OTHERS, FAILING, list)).containsExactly("failed: writes twice\nExpected '1' to be equal to '2'");
        assertThat(problems(OTHERS.replaceAll("(?s)\\[err.*?\\[ig", "[ig"), FAILING, list)).isEmpty();
    }

    @Test
    void reportsEntriesThatAreWrong() {
        assertThat(problems(OTHERS.replaceAll("(?s)\\[err.*?\\[ig", "[ig"), FAILING.replaceAll("(?s)\\[err.*?\\[1", "[ok]: pushes [to a list] (3 ms)\n[1"),
                "There are no lists", "  some: pushes [to a list]", "  some: with replicas")).containsExactly(
                        "in the list, but there is no such test: with replicas", "in the list, but it passes: pushes [to a list]");
    }

    @Test
    void reportsGroupsThatEndEarly() {
        assertThat(problems("[ok]: reads (1 ms)\n[exception]: Executing test client: ERR no\nERR no\n    while executing\n", FAILING)).containsExactly(
                "an error outside of tests: Executing test client: ERR no\nERR no\n    while executing", "the group did not run to its end");
        assertThat(problems("[1/1 done]: unit/some (1 seconds)", "[TIMEOUT]: clients state report follows.\nsock1 => (IN PROGRESS) reads\n")).containsExactly(
                "a test in the list got stuck, so its reason has to begin with 'Not run: ': "
                        + "[clients state report follows.\nsock1 => (IN PROGRESS) reads]");
    }
}
