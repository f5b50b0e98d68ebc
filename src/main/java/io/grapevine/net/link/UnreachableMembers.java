package io.grapevine.net.link;

import io.grapevine.base.Origin;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Members that did not answer lately, and are passed over for three seconds. For one thread. */
public final class UnreachableMembers {

    private static final long PASSED_OVER_NANOS = TimeUnit.SECONDS.toNanos(3);

    private final Map<Origin, Long> untilNanos = new LinkedHashMap<>();

    public void add(Origin member) {
        untilNanos.put(member, System.nanoTime() + PASSED_OVER_NANOS);
    }

    public boolean contains(Origin member) {
        Long until = untilNanos.get(member);
        if (until != null && until - System.nanoTime() <= 0) {
            untilNanos.remove(member);
            return false;
        }
        return until != null;
    }
}
