package io.grapevine.compare;

import java.util.List;

/** The requests of the recipes, for the products that answer each in one round trip. */
interface ServiceCalls {

    /** Renews the TTL of an entry, and has to return this value. */
    HttpCall readAndRenew(String key, String value);

    /** Adds 1 to a counter, and has to return this sum. */
    HttpCall count(String key, long sum);

    /** Reads several entries, and has to return these values in their order. */
    HttpCall getAll(List<String> keys, List<String> values);
}
