package io.grapevine.access;

import static io.grapevine.testkit.Patience.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.grapevine.testkit.Patience;
import io.grapevine.testkit.TestCertificate;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replaces the tokens and issuers of a running node. {@code ReloadTest} shows the effect on open connections. */
final class CurrentAccessTest {

    private static final List<Right> READ = List.of(new Right(Permission.READ, ""));

    private static AccessSettings tokens(TokenSettings... tokens) {
        return new AccessSettings(List.of(), List.of(tokens), List.of());
    }

    private static Login login(CurrentAccess access, String token) {
        CompletableFuture<Login> later = new CompletableFuture<>();
        Login atOnce = access.control().login(1, token, later::complete);
        return atOnce != null ? atOnce : later.orTimeout(Patience.SECONDS, TimeUnit.SECONDS).join();
    }

    @Test
    void settingsWithAMissingFileChangeNothing(@TempDir Path directory) throws InvalidAccessException {
        AccessSettings first = tokens(new TokenSettings("app", SecretHash.of("word"), null, READ));
        try (CurrentAccess access = new CurrentAccess(AccessControl.start(first, LimitSettings.NONE, "node"))) {
            Caller caller = (Caller) login(access, "word");
            AccessSettings broken = tokens(new TokenSettings("app", null, directory.resolve("missing").toString(), READ));

            assertThatThrownBy(() -> access.replace(broken, LimitSettings.NONE)).isInstanceOf(InvalidAccessException.class);
            assertThat(caller.isCurrent()).isTrue();
            assertThat(login(access, "word")).isSameAs(caller);
        }
    }

    @Test
    void signedTokensSurviveAReloadWhileTheirIssuerIsDownAndEndWhenItIsRemoved(@TempDir Path directory) throws Exception {
        ECKey key = new ECKeyGenerator(Curve.P_256).keyID("key").generate();
        SignedJWT token = new SignedJWT(new JWSHeader.Builder(JWSAlgorithm.ES256).keyID("key").build(), JWTClaimsSet.parse(
                Map.of("iss", "issuer", "aud", "grapevine", "sub", "web", "exp", System.currentTimeMillis() / 1_000 + 3_600)));
        token.sign(new ECDSASigner(key));
        TestCertificate authority = TestCertificate.authority("cluster");
        HttpsServer server = serve(authority, new JWKSet(key).toString().getBytes(StandardCharsets.UTF_8));
        IssuerSettings issuer = new IssuerSettings("issuer", "grapevine", "https://127.0.0.1:" + server.getAddress().getPort() + "/keys",
                List.of(new ClaimRule("sub", "web", READ)), Files.writeString(directory.resolve("ca.crt"), authority.pem()).toString(), null);
        AccessSettings settings = new AccessSettings(List.of(), List.of(), List.of(issuer));
        try (CurrentAccess access = new CurrentAccess(AccessControl.start(settings, LimitSettings.NONE, "node"))) {
            soon().until(() -> login(access, token.serialize()) instanceof Caller);
            Caller before = (Caller) login(access, token.serialize());
            server.stop(0);

            access.replace(settings, new LimitSettings(0, 100));
            assertThat(before.isCurrent()).isFalse();
            Caller after = (Caller) login(access, token.serialize());
            assertThat(after.bucket()).isNotNull();

            access.replace(tokens(), LimitSettings.NONE);
            assertThat(after.isCurrent()).isFalse();
            assertThat(login(access, token.serialize())).isEqualTo(Refusal.INVALID_TOKEN);
        } finally {
            server.stop(0);
        }
    }

    private static HttpsServer serve(TestCertificate authority, byte[] body) throws Exception {
        HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(authority.client(authority.issue("server"))));
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
        return server;
    }
}
