package io.grapevine.tools.trial;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/** Watches over one promise. It knows only what clients sent and got. For all threads. */
abstract class Judge {

    /** Of so many faults the text is kept. Mostly they have one cause. */
    private static final int MAX_TEXTS = 20;

    private final String promise;
    private final LongAdder checks = new LongAdder();
    private final List<String> texts = new ArrayList<>();
    private long faults;
    private @Nullable Instant firstFault;

    /** @param promise what holds, in plain words */
    Judge(String promise) {
        this.promise = promise;
    }

    final void checked() {
        checks.increment();
    }

    final synchronized void fault(String text) {
        if (faults++ == 0) {
            firstFault = Instant.now().truncatedTo(ChronoUnit.MILLIS);
        }
        if (texts.size() < MAX_TEXTS) {
            texts.add(text);
        }
    }

    final synchronized Verdict verdict() {
        return new Verdict(promise, checks.sum(), faults, texts, firstFault);
    }
}
