package io.grapevine.tools.trial;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The judge finds a node that hides its isolation, and one that stays stale without a cause. */
final class StaleNodesSaySoTest {

    private static final long SECOND = 1_000_000_000L;
    private static final TestedNode NODE = new TestedNode("a", new TestedNode.Address("127.0.0.1", 1, false), null);

    private final Troubles troubles = new Troubles(0);
    private final StaleNodesSaySo judge = new StaleNodesSaySo(troubles);

    private static @Nullable Object view(String self, String second, String third) throws IOException {
        String members = "[{'state':'alive'},{'state':'" + second + "'},{'state':'" + third + "'}]";
        return Json.parse(("{'self':{" + self + "},'members':" + members + "}").replace('\'', '"'));
    }

    @Test
    void onlyDeadMembersObligeANodeToMarkItsAnswers() throws IOException {
        assertThat(StaleNodesSaySo.lacksMajority(view("'stale':null", "dead", "dead")))
                .isTrue();
        assertThat(StaleNodesSaySo.lacksMajority(view("'stale':null", "dead", "left")))
                .isTrue();
        assertThat(StaleNodesSaySo.lacksMajority(view("'stale':null", "dead", "suspect")))
                .isFalse();
        assertThat(StaleNodesSaySo.lacksMajority(view("'stale':null", "left", "left")))
                .isFalse();
    }

    @Test
    void anUnmarkedReadIsAFaultIfTheNodeHadNoMajorityAfterItEither() throws IOException {
        judge.onUnmarkedRead(NODE, 0);
        judge.onView(NODE, view("'stale':null", "alive", "dead"), SECOND / 5);
        assertThat(judge.verdict().faults()).isZero();
        judge.onUnmarkedRead(NODE, SECOND);
        judge.onView(NODE, view("'stale':null", "dead", "dead"), SECOND + SECOND / 5);
        assertThat(judge.verdict().texts()).singleElement().asString().contains("without Grapevine-Stale");
    }

    @Test
    void aNodeMayStayStaleOnlyDuringATrouble() throws IOException {
        troubles.add("a", "b", 0, 20 * SECOND);
        for (int seconds = 0; seconds < 70; seconds++) {
            judge.onView(NODE, view("'stale':'catching-up'", "alive", "alive"), seconds * SECOND);
        }
        troubles.decide();
        assertThat(judge.verdict().texts()).singleElement().asString().contains("stayed stale (catching-up)");
    }

    @Test
    void theRosterOverridesTheStatesOfTheMembers() throws IOException {
        String self = "'stale':null},'roster':{'majority':";
        assertThat(StaleNodesSaySo.lacksMajority(view(self + true, "dead", "dead")))
                .isFalse();
        assertThat(StaleNodesSaySo.lacksMajority(view(self + false, "alive", "alive")))
                .isTrue();
    }
}
