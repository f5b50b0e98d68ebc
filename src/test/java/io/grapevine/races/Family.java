package io.grapevine.races;

import com.google.common.collect.Lists;
import io.grapevine.races.Story.Expiry;
import io.grapevine.races.Story.Start;
import io.grapevine.races.Story.Step;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;

/**
 * The requests that race for one type of value. The number of stories grows with the power of their length, so longer
 * stories draw from fewer requests.
 *
 * @param starts separated by commas. Those with a TTL are also tried when they have just expired
 * @param core the requests for stories of any length
 * @param common further requests for stories of up to three
 * @param rare further requests for pairs
 */
record Family(String name, String starts, String core, String common, String rare) {

    static final List<Family> ALL = List.of(
            new Family(
                    "string",
                    "text, text:ttl, text touch, text del",
                    "text:ttl text:keep del touch",
                    "text persist",
                    "text:absent text:present del:present del:prefix SET SETEX SET:keep SETNX MSET"
                            + " DEL GETDEL EXPIRE GETEX PERSIST"),
            new Family(
                    "counter",
                    "number, number:ttl, add, add:ttl add, number:ttl add, add del",
                    "number:ttl add:ttl del touch",
                    "number:keep INCRBY persist",
                    "number add add:max del:prefix DEL EXPIRE"),
            new Family(
                    "document",
                    "put, put:ttl, put patch, put:ttl patch, patch:ttl deep, patch del",
                    "put:ttl patch del touch",
                    "put:keep patch:ttl deep drop",
                    "put persist patch:none patch:ops field unset del:prefix"
                            + " JSON.SET JSON.MERGE JSON.NUMINCRBY JSON.DEL"),
            collection("hash", "HSET:s", "HSET", "HDEL", "HSET:s HINCRBY"),
            collection("set", "SADD:s", "SADD", "SREM", "SADD:s"),
            collection("zset", "ZADD:s", "ZADD", "ZREM", "ZADD:s ZINCRBY"),
            collection("list", "RPUSH", "RPUSH", "LPOP", ""),
            collection("stream", "XADD", "XADD", "XTRIM", ""),
            collection("hll", "PFADD", "PFADD", "", ""),
            collection("bloom", "BF.ADD", "BF.ADD", "", ""),
            new Family(
                    "mixed",
                    "text:ttl, add:ttl, put patch, SADD EXPIRE",
                    "add:ttl patch SADD del",
                    "put:ttl number touch",
                    "HSET ZADD RPUSH XADD PFADD BF.ADD"));

    private static Family collection(String name, String create, String add, String remove, String common) {
        return new Family(
                name,
                "%1$s, %1$s %2$s, %1$s EXPIRE, %1$s DEL".formatted(create, add),
                add + " DEL EXPIRE " + remove,
                "SETEX " + common,
                "SET SET:keep PERSIST del del:prefix touch");
    }

    /** Visits each start with each sequence of so many requests, of which A and B get one or two each. */
    void forEachRace(int length, BiConsumer<Start, List<Step>> visitor) {
        List<Request> requests =
                Requests.parse(core + " " + (length <= 3 ? common : "") + " " + (length == 2 ? rare : ""));
        for (String names : ("," + starts).split(",", -1)) {
            for (Expiry expiry : Expiry.values()) {
                List<Request> known = Requests.parse(names);
                if (expiry == Expiry.LIVE
                        || new Start(known, Expiry.LIVE).valueAt(Story.A).deadline() != Value.NEVER) {
                    Start start = new Start(known, expiry);
                    extend(start, List.of(), length, requests, visitor);
                }
            }
        }
    }

    /** Visits each live start with one request at each of the three nodes. */
    void forEachRaceOfThree(BiConsumer<Start, List<Step>> visitor) {
        for (String names : ("," + starts).split(",", -1)) {
            Start start = new Start(Requests.parse(names), Expiry.LIVE);
            Value shown = start.valueAt(Story.A);
            // The judge follows the separate TTLs of two created values, but not those of three.
            List<Request> requests = Requests.parse(core + " " + common).stream()
                    .filter(request -> isWorthTrying(request, shown, start, 3))
                    .filter(request -> shown.exists() || !request.isChange() || request.ttl() == Request.Ttl.KEEP)
                    .toList();
            for (List<Request> race : Lists.cartesianProduct(Collections.nCopies(3, requests))) {
                visitor.accept(
                        start,
                        IntStream.range(0, 3)
                                .mapToObj(node -> new Step(Story.FIRST_STEP + node, node, race.get(node)))
                                .toList());
            }
        }
    }

    private static void extend(
            Start start, List<Step> steps, int length, List<Request> requests, BiConsumer<Start, List<Step>> visitor) {
        if (steps.size() == length) {
            visitor.accept(start, steps);
            return;
        }
        // A and B are interchangeable unless they show different values, so A goes first.
        int lastNode = steps.isEmpty() && start.expiry() != Expiry.EXPIRED_AT_A ? Story.A : Story.B;
        for (int node = Story.A; node <= lastNode; node++) {
            Value shown = start.valueAt(node);
            int count = 0;
            for (Step step : steps) {
                if (step.node() == node) {
                    shown = step.request().apply(shown, step.position(), Value.NEVER);
                    count++;
                }
            }
            for (Request request : requests) {
                if (count < Math.min(2, length - 1) && isWorthTrying(request, shown, start, length)) {
                    List<Step> longer = new ArrayList<>(steps);
                    longer.add(new Step(Story.FIRST_STEP + steps.size(), node, request));
                    extend(start, longer, length, requests, visitor);
                }
            }
        }
    }

    /** Only pairs have requests that find nothing to do, except that a node may still hold a value that has expired. */
    private static boolean isWorthTrying(Request request, Value shown, Start start, int length) {
        return !request.hasWrongType(shown)
                && (length == 2
                        || shown.exists()
                        || request.apply(shown, Story.FIRST_STEP, Value.NEVER).exists()
                        || start.expiry() == Expiry.EXPIRED_AT_A && !request.isChange());
    }
}
