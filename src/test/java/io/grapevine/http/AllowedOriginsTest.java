package io.grapevine.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.access.AccessControl;
import io.grapevine.access.AccessSettings;
import io.grapevine.access.InvalidAccessException;
import io.grapevine.access.LimitSettings;
import io.grapevine.access.Permission;
import io.grapevine.access.Right;
import io.grapevine.access.SecretHash;
import io.grapevine.access.TokenSettings;
import io.grapevine.http.exchange.HttpSettings;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The responses to pages of listed and unlisted origins. {@link ForeignPagesIT} has a real browser. */
class AllowedOriginsTest {

    private static final String SHOP = "https://shop.example";
    private static final String ALLOWED = "Access-Control-Allow-Origin";
    private static final HttpSettings SETTINGS =
            new HttpSettings("127.0.0.1", 0, 0).withOrigins(List.of("https://Shop.example:443"));

    @Test
    void onlyTheListedOriginMayWriteAndRead() {
        try (ServedNode node = ServedNode.start(SETTINGS, true)) {
            for (String other : List.of("http://shop.example", SHOP + ":8443", SHOP + ".evil.example", "null")) {
                ServedNode.Answer refused =
                        node.put("/v1/entries/k", "v", "Origin", other, "Sec-Fetch-Site", "cross-site");
                assertThat(refused.status()).as(other).isEqualTo(403);
                assertThat(refused.header(ALLOWED)).isNull();
                assertThat(refused.body()).contains("http.origins");
                assertThat(preflight(node, other).header(ALLOWED)).isNull();
            }
            ServedNode.Answer created = node.put("/v1/entries/k", "v", "Origin", SHOP, "Sec-Fetch-Site", "cross-site");
            assertThat(created.status()).isEqualTo(201);
            assertThat(created.header(ALLOWED)).isEqualTo(SHOP);
            assertThat(created.header("Access-Control-Allow-Credentials")).isNull();
            assertThat(node.get("/v1/redis/flushall", "Origin", SHOP).status()).isEqualTo(403);
        }
    }

    @Test
    void theListIsEmptyByDefault() {
        try (ServedNode node = ServedNode.start()) {
            assertThat(preflight(node, SHOP).headers().names())
                    .noneMatch(name -> name.matches("(?i)access-control.*|vary"));
        }
    }

    /** Otherwise a proxy could give a page the response that it has stored for a program, without the CORS headers. */
    @Test
    void allReadsVaryByOrigin() {
        try (ServedNode node = ServedNode.start(SETTINGS, true)) {
            node.put("/v1/entries/k", "v");
            assertThat(node.get("/v1/entries/k").headers().getAll("Vary"))
                    .as("the fast path")
                    .containsExactly("origin");
            assertThat(node.get("/v1/entries/k", "Origin", SHOP, "Grapevine-Session", "")
                            .headers()
                            .getAll("Vary"))
                    .containsExactly("Grapevine-Session", "origin");
        }
    }

    @Test
    void aPreflightNeedsNoTokenButItsRequestDoes() throws InvalidAccessException {
        TokenSettings token =
                new TokenSettings("shop", SecretHash.of("s3cr3t"), null, List.of(new Right(Permission.WRITE, "")));
        AccessSettings access = new AccessSettings(List.of(), List.of(token), List.of());
        try (ServedNode node = ServedNode.start(SETTINGS, AccessControl.start(access, LimitSettings.NONE, "alpha"))) {
            ServedNode.Answer preflight = preflight(node, SHOP);
            assertThat(preflight.status()).isEqualTo(204);
            assertThat(preflight.header("Access-Control-Allow-Methods")).contains("PUT");
            assertThat(preflight.header("Access-Control-Allow-Headers"))
                    .as("the wildcard covers Grapevine-Deadline and Idempotency-Key")
                    .isEqualTo("Authorization, *");
            ServedNode.Answer refused = node.put("/v1/entries/k", "v", "Origin", SHOP);
            assertThat(refused.status()).isEqualTo(401);
            assertThat(refused.header(ALLOWED)).isEqualTo(SHOP);
        }
    }

    private static ServedNode.Answer preflight(ServedNode node, String origin) {
        return node.send(
                HttpMethod.OPTIONS,
                "/v1/entries/k",
                Buffer.buffer(),
                "Origin",
                origin,
                "Access-Control-Request-Method",
                "PUT");
    }
}
