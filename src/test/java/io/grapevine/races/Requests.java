package io.grapevine.races;

import io.grapevine.races.Request.Action;
import io.grapevine.races.Request.Condition;
import io.grapevine.races.Request.Ttl;
import io.grapevine.races.Value.ValueType;
import java.util.List;
import java.util.stream.Stream;

/**
 * All requests of the search. In their wire form, {@code $k} is the key, {@code $e} the request's own element,
 * {@code $n} its amount, {@code $m} that many elements, and {@code $t} its TTL in milliseconds. The items of an HTTP
 * batch are the same writes as single requests.
 */
final class Requests {

    private static final List<Request> ALL = List.of(
            new Request("text", Action.PUT, ValueType.TEXT, Ttl.NONE, "put $e"),
            new Request("text:ttl", Action.PUT, ValueType.TEXT, Ttl.SET, "put $e"),
            new Request("text:keep", Action.PUT, ValueType.TEXT, Ttl.KEEP, "put $e"),
            new Request("number", Action.PUT, ValueType.COUNTER, Ttl.NONE, "put $n"),
            new Request("number:ttl", Action.PUT, ValueType.COUNTER, Ttl.SET, "put $n"),
            new Request("number:keep", Action.PUT, ValueType.COUNTER, Ttl.KEEP, "put $n"),
            new Request("put", Action.PUT, ValueType.DOCUMENT, Ttl.NONE, "put {'$e':$n,'s':$n,'o':{'$e':$n}}"),
            new Request("put:ttl", Action.PUT, ValueType.DOCUMENT, Ttl.SET, "put {'$e':$n,'s':$n,'o':{'$e':$n}}"),
            new Request("put:keep", Action.PUT, ValueType.DOCUMENT, Ttl.KEEP, "put {'$e':$n,'s':$n,'o':{'$e':$n}}"),
            new Request("text:absent", Action.PUT, ValueType.TEXT, Ttl.SET, "put $e").onlyIf(Condition.ABSENT),
            new Request("text:present", Action.PUT, ValueType.TEXT, Ttl.SET, "put $e").onlyIf(Condition.PRESENT),
            new Request("del", Action.DELETE, ValueType.NONE, Ttl.KEEP, "delete"),
            new Request("del:present", Action.DELETE, ValueType.NONE, Ttl.KEEP, "delete").onlyIf(Condition.PRESENT),
            new Request("del:prefix", Action.DELETE, ValueType.NONE, Ttl.KEEP, "delete-prefix"),
            new Request("touch", Action.TOUCH, ValueType.NONE, Ttl.SET, "touch"),
            new Request("persist", Action.TOUCH, ValueType.NONE, Ttl.NONE, "touch"),
            new Request("add", Action.ADD, ValueType.COUNTER, Ttl.KEEP, "add"),
            new Request("add:ttl", Action.ADD, ValueType.COUNTER, Ttl.SET_IF_CREATED, "add"),
            new Request("add:max", Action.ADD, ValueType.COUNTER, Ttl.SET_IF_CREATED, "add").onlyIf(Condition.BOUNDED),
            new Request("patch", Action.ADD, ValueType.DOCUMENT, Ttl.KEEP, "merge {'$e':$n}"),
            new Request("patch:ttl", Action.ADD, ValueType.DOCUMENT, Ttl.SET, "merge {'$e':$n}"),
            new Request("patch:none", Action.ADD, ValueType.DOCUMENT, Ttl.NONE, "merge {'$e':$n}"),
            new Request(
                            "patch:ops",
                            Action.ADD,
                            ValueType.DOCUMENT,
                            Ttl.KEEP,
                            "patch [{'op':'add','path':'/$e','value':$n}]")
                    .onlyIf(Condition.PRESENT),
            new Request("deep", Action.ADD_NESTED, ValueType.DOCUMENT, Ttl.KEEP, "merge {'o':{'$e':$n}}"),
            new Request("drop", Action.REMOVE_NESTED, ValueType.DOCUMENT, Ttl.KEEP, "merge {'o':null}"),
            new Request("field", Action.WRITE_SHARED, ValueType.DOCUMENT, Ttl.KEEP, "merge {'s':$n}"),
            new Request("unset", Action.REMOVE_SHARED, ValueType.DOCUMENT, Ttl.KEEP, "merge {'s':null}"),
            new Request("SET", Action.PUT, ValueType.TEXT, Ttl.NONE, "SET $k $e"),
            new Request("SETEX", Action.PUT, ValueType.TEXT, Ttl.SET, "SET $k $e PX $t"),
            new Request("SET:keep", Action.PUT, ValueType.TEXT, Ttl.KEEP, "SET $k $e KEEPTTL"),
            new Request("SETNX", Action.PUT, ValueType.TEXT, Ttl.NONE, "SETNX $k $e").onlyIf(Condition.ABSENT),
            new Request("SET:nx", Action.PUT, ValueType.COUNTER, Ttl.SET, "SET $k $n NX PX $t")
                    .onlyIf(Condition.ABSENT),
            new Request("SET:xx", Action.PUT, ValueType.COUNTER, Ttl.SET, "SET $k $n XX PX $t")
                    .onlyIf(Condition.PRESENT),
            new Request("SET:xx:get", Action.PUT, ValueType.COUNTER, Ttl.KEEP, "SET $k $n XX GET KEEPTTL")
                    .onlyIf(Condition.PRESENT),
            new Request("MSETNX", Action.PUT, ValueType.TEXT, Ttl.NONE, "MSETNX $k $e").onlyIf(Condition.ABSENT),
            new Request("APPEND", Action.ADD, ValueType.COUNTER, Ttl.KEEP, "APPEND $k $n"),
            new Request("MSET", Action.PUT, ValueType.TEXT, Ttl.NONE, "MSET $k $e"),
            new Request("DEL", Action.DELETE, ValueType.NONE, Ttl.KEEP, "DEL $k"),
            new Request("GETDEL", Action.DELETE, ValueType.NONE, Ttl.KEEP, "GETDEL $k").onlyIf(Condition.PRESENT),
            new Request("EXPIRE", Action.TOUCH, ValueType.NONE, Ttl.SET, "PEXPIRE $k $t"),
            new Request("GETEX", Action.TOUCH, ValueType.NONE, Ttl.SET, "GETEX $k PX $t"),
            new Request("PERSIST", Action.TOUCH, ValueType.NONE, Ttl.NONE, "PERSIST $k").onlyIf(Condition.HAS_TTL),
            new Request("INCRBY", Action.ADD, ValueType.COUNTER, Ttl.KEEP, "INCRBY $k $n"),
            new Request(
                    "JSON.SET",
                    Action.PUT,
                    ValueType.DOCUMENT,
                    Ttl.KEEP,
                    "JSON.SET $k $ {'$e':$n,'s':$n,'o':{'$e':$n}}"),
            new Request("JSON.SET:nx", Action.PUT, ValueType.DOCUMENT, Ttl.KEEP, "JSON.SET $k $ {'$e':$n} NX")
                    .onlyIf(Condition.ABSENT),
            new Request("JSON.SET:xx", Action.PUT, ValueType.DOCUMENT, Ttl.KEEP, "JSON.SET $k $ {'$e':$n} XX")
                    .onlyIf(Condition.PRESENT),
            new Request("JSON.MERGE", Action.ADD, ValueType.DOCUMENT, Ttl.KEEP, "JSON.MERGE $k $ {'$e':$n}"),
            new Request(
                            "JSON.NUMINCRBY",
                            Action.INCREMENT_SHARED,
                            ValueType.DOCUMENT,
                            Ttl.KEEP,
                            "JSON.NUMINCRBY $k $.s $n")
                    .onlyIf(Condition.HAS_SHARED),
            new Request("JSON.DEL", Action.DELETE, ValueType.NONE, Ttl.KEEP, "JSON.DEL $k").onlyIf(Condition.PRESENT),
            new Request("HSET", Action.ADD, ValueType.HASH, Ttl.KEEP, "HSET $k $e $n"),
            new Request("HSET:s", Action.WRITE_SHARED, ValueType.HASH, Ttl.KEEP, "HSET $k s $n"),
            new Request("HINCRBY", Action.INCREMENT_SHARED, ValueType.HASH, Ttl.KEEP, "HINCRBY $k s $n"),
            new Request("HDEL", Action.REMOVE_SHARED, ValueType.HASH, Ttl.KEEP, "HDEL $k s"),
            new Request("SADD", Action.ADD, ValueType.SET, Ttl.KEEP, "SADD $k $e"),
            new Request("SADD:s", Action.WRITE_SHARED, ValueType.SET, Ttl.KEEP, "SADD $k s"),
            new Request("SREM", Action.REMOVE_SHARED, ValueType.SET, Ttl.KEEP, "SREM $k s"),
            new Request("ZADD", Action.ADD, ValueType.SORTED_SET, Ttl.KEEP, "ZADD $k $n $e"),
            new Request("ZADD:s", Action.WRITE_SHARED, ValueType.SORTED_SET, Ttl.KEEP, "ZADD $k $n s"),
            new Request("ZINCRBY", Action.INCREMENT_SHARED, ValueType.SORTED_SET, Ttl.KEEP, "ZINCRBY $k $n s"),
            new Request("ZREM", Action.REMOVE_SHARED, ValueType.SORTED_SET, Ttl.KEEP, "ZREM $k s"),
            new Request("RPUSH", Action.ADD, ValueType.LIST, Ttl.KEEP, "RPUSH $k $e"),
            new Request("LPOP", Action.POP, ValueType.LIST, Ttl.KEEP, "LPOP $k"),
            new Request("XADD", Action.ADD, ValueType.STREAM, Ttl.KEEP, "XADD $k * name $e"),
            new Request("XTRIM", Action.CLEAR, ValueType.STREAM, Ttl.KEEP, "XTRIM $k MAXLEN 0"),
            new Request("PFADD", Action.ADD, ValueType.HYPERLOGLOG, Ttl.KEEP, "PFADD $k $m"),
            new Request("BF.ADD", Action.ADD, ValueType.BLOOM, Ttl.KEEP, "BF.ADD $k $e"));

    private Requests() {}

    /** @param names separated by spaces */
    static List<Request> parse(String names) {
        return Stream.of(names.split(" "))
                .filter(name -> !name.isEmpty())
                .map(Requests::named)
                .toList();
    }

    static Request named(String name) {
        return ALL.stream()
                .filter(request -> request.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no request " + name));
    }
}
