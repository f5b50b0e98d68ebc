package io.grapevine.net.discovery;

import java.security.Security;

/** Sets how long this Java process caches DNS answers. The default is too long for pods that come and go. */
public final class DnsCacheTtl {

    private DnsCacheTtl() {}

    /**
     * Caches addresses for 2 s and failures for 1 s. Must be called before this process looks up its first name; later
     * it has no effect.
     */
    public static void keepShort() {
        Security.setProperty("networkaddress.cache.ttl", "2");
        Security.setProperty("networkaddress.cache.negative.ttl", "1");
    }
}
