package io.grapevine.cache;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.cache.documents.ParsedJson;
import io.grapevine.crdt.Entry;
import io.grapevine.testkit.LoneNode;
import io.grapevine.types.DocumentValue;
import io.grapevine.types.Write;
import org.junit.jupiter.api.Test;

/** A plain value is parsed once, however often its parts are read. */
final class ParsedJsonTest {

    private final Cache cache = new Cache(new LoneNode().driver(), new CacheSettings(1 << 20, WriteOptions.FOREVER));

    private DocumentValue document() {
        return cache.keys.running().values().get("k".getBytes(UTF_8), DocumentValue.EMPTY);
    }

    @Test
    void keepsTheDocumentUntilTheValueChanges() {
        for (String first : new String[] {"1", "2"}) {
            cache.put("k", ("[" + first + ",0".repeat(1_000) + "]").getBytes(UTF_8));
            assertThat(requireNonNull(cache.get("k")).part("/0")).asString().isEqualTo(first);
            Entry stored = requireNonNull(cache.get("k")).stored();
            DocumentValue parsed = ParsedJson.of(stored.block(), new Write(stored.origin(), stored.timestamp(), false), Integer.MAX_VALUE, () -> DocumentValue.EMPTY);
            assertThat(document()).isSameAs(parsed);
        }
    }
}
