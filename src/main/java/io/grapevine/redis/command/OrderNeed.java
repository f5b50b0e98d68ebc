package io.grapevine.redis.command;

import io.grapevine.cache.admin.Contention.Kind;
import io.grapevine.redis.resp.Request;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Whether a command gives wrong results if two nodes run it on one merged key at the same time. */
public enum OrderNeed {
    NONE,
    POP,
    CONDITION,
    /** {@code SET}, whose options tell. */
    OPTIONAL_CONDITION,
    WATCH,
    COUNTER;

    private static final Set<String> POPS = Set.of("lpop", "rpop", "blpop", "brpop", "lmpop", "blmpop", "lmove", "blmove", "rpoplpush", "brpoplpush", "spop", "zpopmin",
            "zpopmax", "zmpop", "bzpopmin", "bzpopmax", "bzmpop", "getdel", "hgetdel", "json.arrpop");
    private static final Set<String> CONDITIONS = Set.of("setnx", "msetnx", "hsetnx", "delifeq", "delex");
    private static final Set<String> COUNTERS = Set.of("incr", "incrby", "decr", "decrby", "hincrby");

    static OrderNeed of(String command) {
        return POPS.contains(command) ? POP : CONDITIONS.contains(command) ? CONDITION : COUNTERS.contains(command) ? COUNTER
                : command.equals("set") ? OPTIONAL_CONDITION : command.equals("watch") ? WATCH : NONE;
    }

    /** Null if this request needs no order. */
    @Nullable Kind kindOf(Request request) {
        return switch (this) {
            case NONE -> null;
            case POP -> Kind.POP;
            case CONDITION -> Kind.CONDITION;
            case OPTIONAL_CONDITION -> hasCondition(request) ? Kind.CONDITION : null;
            case WATCH -> Kind.WATCH;
            case COUNTER -> Kind.COUNTER;
        };
    }

    private static boolean hasCondition(Request set) {
        for (int i = 3; i < set.count(); i++) {
            if (set.is(i, "nx") || set.is(i, "ifeq") || set.is(i, "ifdeq")) {
                return true;
            }
        }
        return false;
    }
}
