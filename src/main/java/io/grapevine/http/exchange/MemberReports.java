package io.grapevine.http.exchange;

import io.grapevine.cache.traffic.ClusterTraffic;
import io.grapevine.cache.traffic.TrafficQuery;
import io.vertx.core.Future;
import java.util.List;

/** Asks members for their {@link MemberReport}, and for their traffic. Thread-safe. */
public interface MemberReports {

    /** How many are asked at a time, at most. */
    int MOST = 16;

    /**
     * Completes within seconds on the event loop of the caller, with the reports of those that have answered, by name.
     *
     * @param names of whom; if there are none, the first by name
     */
    Future<List<MemberReport>> of(List<String> names);

    /** Asks all running members, this one included. Completes within seconds on the event loop of the caller. */
    Future<ClusterTraffic> traffic(TrafficQuery query);
}
