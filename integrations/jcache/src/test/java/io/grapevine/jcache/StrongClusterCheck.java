package io.grapevine.jcache;

import static org.junit.Assert.assertEquals;

import io.grapevine.cache.Cache;
import io.grapevine.cache.CacheEntry;
import io.grapevine.node.strong.StrongEntries;
import javax.cache.CacheManager;
import javax.cache.Caching;
import javax.cache.configuration.MutableConfiguration;
import org.junit.Test;

/** Runs beside the TCK, which would also pass on the usual lone node if {@link StrongCluster} had failed. */
public final class StrongClusterCheck {

    @Test
    public void theDefaultManagerWritesStrongKeys() {
        CacheManager manager = Caching.getCachingProvider().getCacheManager();
        manager.createCache("check", new MutableConfiguration<String, String>()).put("a", "1");
        Cache store = NodeLease.DEFAULT_NODE.get().cache();
        CacheEntry entry = store.get(store.list("jcache/check/", null, 1).entries().get(0).key());
        assertEquals(StrongEntries.ORIGIN, entry.origin());
        manager.destroyCache("check");
    }
}
