package io.grapevine.tools.trial;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

/** The judge finds a node that stays on standby although its region needs it. */
final class FewOnStandbyTest {

    private static final long SECOND = 1_000_000_000L;
    private static final TestedNode NODE = new TestedNode("a", new TestedNode.Address("127.0.0.1", 1, false), null);

    private final FewOnStandby judge = new FewOnStandby();

    /** Shows the judge one view a second, in which the node is on standby beside a healthy peer and a third node. */
    private void watch(int fromSecond, int toSecond, String third) throws IOException {
        String members =
                "[{'name':'a','state':'alive','standby':true},{'name':'b','state':'alive'},{'name':'c'," + third + "}]";
        Object view = Json.parse(("{'self':{},'members':" + members + "}").replace('\'', '"'));
        for (int second = fromSecond; second < toSecond; second++) {
            judge.onView(NODE, view, second * SECOND);
        }
    }

    @Test
    void oneOfThreeNodesMayStayOnStandby() throws IOException {
        watch(0, 300, "'state':'alive'");
        assertThat(judge.verdict().faults()).isZero();
    }

    @Test
    void aNodeHasToReturnWhenAPeerDies() throws IOException {
        watch(0, 40, "'state':'dead'");
        assertThat(judge.verdict().faults()).isZero();
        watch(40, 60, "'state':'dead'");
        assertThat(judge.verdict().texts()).singleElement().asString().contains("only 2 running nodes");
    }

    @Test
    void twoOfThreeNodesMayNotStayOnStandby() throws IOException {
        watch(0, 60, "'state':'alive','standby':true");
        assertThat(judge.verdict().texts()).singleElement().asString().contains("[a, c] on standby");
    }

    @Test
    void aPauseDoesNotCount() throws IOException {
        watch(0, 10, "'state':'dead'");
        watch(100, 110, "'state':'dead'");
        assertThat(judge.verdict().faults()).isZero();
    }
}
