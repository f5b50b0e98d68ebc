package io.grapevine.app;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class LibraryConflictTest {

    @Test
    void saysWhichNettyIsTooOldAndWhatToSet() {
        LinkageError error = new NoClassDefFoundError("io/netty/channel/MultiThreadIoEventLoopGroup");
        assertThat(LibraryConflict.explain("shop-1", error, "4.1.135.Final", "5.2.3")).hasCause(error)
                .hasMessageStartingWith("shop-1: a library of this program is older than Grapevine needs (java.lang.NoClassDefFoundError: io/netty/")
                .hasMessageEndingWith("Netty is 4.1.135.Final; allowed: 4.2 or later. In Spring Boot 3 set the property netty.version");
    }

    /** Both may be too old. The one that was missing comes first. */
    @Test
    void namesTheLibraryThatLacksAClassOrMethod() {
        LinkageError missing = new NoClassDefFoundError("io/micrometer/prometheusmetrics/PrometheusMeterRegistry");
        assertThat(LibraryConflict.explain("shop-1", missing, "4.1.135.Final", "5.2.3")).hasMessageEndingWith("In Spring Boot set the property micrometer.version");
        assertThat(LibraryConflict.explain("shop-1", new NoSuchMethodError("'int com.fasterxml.jackson.core.JsonStreamContext.getNestingDepth()'"), "4.2.20.Final", "5.2.3"))
                .hasMessageEndingWith("In Spring Boot set the property jackson-bom.version");
    }

    /** It brings Netty 4.1, which is not to blame. */
    @Test
    void saysWhichVertxIsNeeded() {
        assertThat(LibraryConflict.explain("shop-1", new NoClassDefFoundError("io/vertx/core/transport/Transport"), "4.1.135.Final", "4.5.22"))
                .hasMessageStartingWith("shop-1: Vert.x is 4.5.22 in this program; allowed: 5.1.0 or later").hasMessageNotContaining("Spring");
        assertThat(LibraryConflict.explain("shop-1", new NoClassDefFoundError("a/B"), "4.2.7.Final", "5.0.5"))
                .hasMessageStartingWith("shop-1: Vert.x is 5.0.5 in this program; allowed: 5.1.0 or later");
    }

    @Test
    void blamesNettyOnlyIfItIsTooOld() {
        assertThat(LibraryConflict.explain("shop-1", new NoSuchMethodError("a.b()"))).hasMessageNotContaining("Netty").hasMessageContaining("a.b()");
    }
}
