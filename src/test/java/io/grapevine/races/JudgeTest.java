package io.grapevine.races;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.races.Judge.Result;
import io.grapevine.races.Story.Delivery;
import io.grapevine.races.Story.Expiry;
import io.grapevine.races.Story.Start;
import io.grapevine.races.Story.Step;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The judge allows exactly these results, so that it cannot become lenient unnoticed. */
class JudgeTest {

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            add;     LIVE;         A.add B.add;            counter 1101
            add;     LIVE;         A.add B.add C.add;      counter 11101
            SADD;    LIVE;         A.DEL B.SADD C.SADD;    set [e3, e4]
            add;     LIVE;         A.del B.add;            counter 1000 | missing
            add;     LIVE;         A.number B.add;         counter 100 | counter 1100
            add;     LIVE;         A.touch B.add;          counter 1001 until 40
            add;     LIVE;         A.touch B.touch;        counter 1 until 50
            text;    LIVE;         A.text B.text;          text [e3]
            text;    LIVE;         A.del B.text;           text [e3]
            text;    LIVE;         A.text B.del;           text [e2] | missing
            SADD;    LIVE;         A.DEL B.SADD;           set [e3]
            add:ttl; EXPIRED_AT_A; B.add A.add:ttl;        counter 1000 until 50 | counter 1100 until 50 | counter 1100
            SADD EXPIRE; LIVE;     A.DEL B.SADD;           set [e3] | set [e3] until 60 (EXCEPTION_E)
            del;     LIVE;         A.text B.add;           text [e2] | counter 1000 (EXCEPTION_A)
            del;     LIVE;         A.add B.text;           text [e3]
            text;    LIVE;         A.text:ttl B.text:keep; text [e3] until 40 | text [e3] (EXCEPTION_B)
            del;     LIVE;         A.SETNX B.text:present; text [e2]
            """)
    void allowsOnlyTheseResults(String start, Expiry expiry, String race, String results) {
        List<Step> steps = new ArrayList<>();
        for (String step : race.split(" ", -1)) {
            steps.add(
                    new Step(Story.FIRST_STEP + steps.size(), step.charAt(0) - 'A', Requests.named(step.substring(2))));
        }
        Story story = new Story("any", new Start(Requests.parse(start), expiry), steps, Delivery.A_FIRST, true, 0);

        assertThat(Judge.results(story).stream()
                        .filter(result -> result.brokenRule() == null)
                        .map(Result::toString))
                .containsOnly(results.split(" \\| "));
    }
}
