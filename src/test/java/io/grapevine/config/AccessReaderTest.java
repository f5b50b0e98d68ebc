package io.grapevine.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.grapevine.access.AccessSettings;
import io.grapevine.access.ClaimRule;
import io.grapevine.access.IssuerSettings;
import io.grapevine.access.LimitSettings;
import io.grapevine.access.Permission;
import io.grapevine.access.Right;
import io.grapevine.access.SecretHash;
import io.grapevine.access.TokenSettings;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class AccessReaderTest {

    private static final String SECRET = "s3cr3t-of-the-shop";

    private static NodeConfig read(String json, Map<String, String> environment) throws ConfigException {
        return new ConfigReader(environment, 1_000_000_000).parse("n.json", json.replace('\'', '"'));
    }

    private static List<String> problems(String access, Map<String, String> environment) {
        ConfigException e = catchThrowableOfType(ConfigException.class, () -> read("{'name':'a','access':" + access + "}", environment));
        assertThat(e).as(access).isNotNull();
        assertThat(e.getMessage()).doesNotContain(SECRET);
        return e.problems();
    }

    private static String problem(String access) {
        List<String> problems = problems(access, Map.of("EMPTY", "", "SECRET", SECRET));
        assertThat(problems).hasSize(1);
        return problems.get(0);
    }

    private static String tokenProblem(String token) {
        return problem("{'tokens':[" + token + "]}");
    }

    @Test
    void readsEveryField() throws Exception {
        NodeConfig config = read("""
                {"name": "a",
                 "access": {
                   "anonymous": ["read:public/", "metrics"],
                   "tokens": [{"name": "shop", "secret": "${SHOP}", "may": ["read:shop/", "write:shop/"]},
                              {"name": "ops", "secretFile": "/run/secrets/ops", "may": ["admin"]}],
                   "issuers": [{"issuer": "https://issuer.example", "audience": "grapevine", "keys": "/etc/keys.json",
                                "rules": [{"subject": "system:serviceaccount:shop:web", "may": ["list:shop/"]},
                                          {"claim": "/kubernetes.io/namespace", "value": "shop", "may": ["read"]}]}]},
                 "limits": {"addressRate": 1000, "tokenRate": 5000}}
                """, Map.of("SHOP", SECRET));
        assertThat(config.access()).isEqualTo(new AccessSettings(
                List.of(new Right(Permission.READ, "public/"), new Right(Permission.METRICS, "")),
                List.of(new TokenSettings("shop", SecretHash.of(SECRET), null,
                                List.of(new Right(Permission.READ, "shop/"), new Right(Permission.WRITE, "shop/"))),
                        new TokenSettings("ops", null, "/run/secrets/ops", List.of(new Right(Permission.ADMIN, "")))),
                List.of(new IssuerSettings("https://issuer.example", "grapevine", "/etc/keys.json", List.of(
                        new ClaimRule("sub", "system:serviceaccount:shop:web", List.of(new Right(Permission.LIST, "shop/"))),
                        new ClaimRule("/kubernetes.io/namespace", "shop", List.of(new Right(Permission.READ, ""))))))));
        assertThat(config.limits()).isEqualTo(new LimitSettings(1_000, 5_000));
        assertThat(config.toString()).doesNotContain(SECRET);
    }

    @Test
    void readsHowTheKeysOfAClusterAreFetched() throws Exception {
        String url = "https://kubernetes.default.svc/openid/v1/jwks";
        assertThat(read("{'name':'a','access':{'issuers':[{'issuer':' i ','audience':'a','keys':'" + url + "','keysCa':'ca.crt','keysTokenFile':'token',"
                + "'rules':[{'claim':'email_verified','value':true,'may':[' read ']},{'claim':'level','value':3,'may':[]}]}]}}", Map.of()).access())
                .isEqualTo(new AccessSettings(List.of(), List.of(), List.of(new IssuerSettings("i", "a", url, List.of(
                        new ClaimRule("email_verified", "true", List.of(new Right(Permission.READ, ""))), new ClaimRule("level", "3", List.of())),
                        "ca.crt", "token"))));
    }

    /** The environment may come from a file with Windows line ends. */
    @Test
    void dropsSpacesAroundSecrets() throws Exception {
        for (String secret : List.of(SECRET + "\n", SECRET + "\r\n", "\uFEFF" + SECRET, " " + SECRET + " ")) {
            NodeConfig config = read("{'name':'a','access':{'tokens':[{'name':'t','secret':'${S}'}]}}", Map.of("S", secret));
            assertThat(config.access()).isEqualTo(
                    new AccessSettings(List.of(), List.of(new TokenSettings("t", SecretHash.of(SECRET), null, List.of())), List.of()));
        }
    }

    @Test
    void onlyAMissingSectionLeavesANodeOpen() throws Exception {
        assertThat(read("{'name':'a'}", Map.of()).access()).isNull();
        assertThat(read("{'name':'a'}", Map.of()).limits()).isEqualTo(LimitSettings.NONE);
        assertThat(read("{'name':'a','access':{}}", Map.of()).access()).isEqualTo(new AccessSettings(List.of(), List.of(), List.of()));
        assertThat(read("{'name':'a','access':{'tokens':[]}}", Map.of()).access())
                .isEqualTo(new AccessSettings(List.of(), List.of(), List.of()));
        assertThat(problem("null")).isEqualTo("n.json: access: found null; allowed: an object");
    }

    @Test
    void refusesSecretsThatOpenADoor() {
        String allowed = "; allowed: a text of 1 to 1024 visible ASCII characters, without spaces";
        String at = "n.json: access.tokens[0].secret: found ";
        assertThat(tokenProblem("{'name':'t','secret':''}")).isEqualTo(at + "an empty text" + allowed);
        assertThat(tokenProblem("{'name':'t','secret':'${EMPTY}'}")).isEqualTo(at + "an empty text" + allowed);
        assertThat(tokenProblem("{'name':'t','secret':'${UNSET:-}'}")).isEqualTo(at + "an empty text" + allowed);
        assertThat(tokenProblem("{'name':'t','secret':'${UNSET}'}")).startsWith(at + "${UNSET}, and the environment has no UNSET");
        assertThat(tokenProblem("{'name':'t','secret':null}")).isEqualTo(at + "null (not shown)" + allowed);
        assertThat(tokenProblem("{'name':'t','secret':'${SECRET} and more'}")).isEqualTo(at + "another text (not shown)" + allowed);
        assertThat(tokenProblem("{'name':'t'}"))
                .isEqualTo("n.json: access.tokens[0]: found neither secret nor secretFile; allowed: one of the two");
        assertThat(tokenProblem("{'name':'t','secret':'a','secretFile':'b'}"))
                .isEqualTo("n.json: access.tokens[0]: found both secret and secretFile; allowed: one of the two");
    }

    @Test
    void showsNoSecretThatStandsInTheWrongPlace() {
        assertThat(problem("{'tokens':'" + SECRET + "'}")).isEqualTo("n.json: access.tokens: found a text; allowed: a list of objects");
        assertThat(tokenProblem("'" + SECRET + "'")).isEqualTo("n.json: access.tokens[0]: found a text; allowed: an object");
        assertThat(problems("{'tokens':[{'name':'t','sceret':'" + SECRET + "'}]}", Map.of())).containsExactly(
                "n.json: access.tokens[0]: found neither secret nor secretFile; allowed: one of the two",
                "n.json: access.tokens[0].sceret: found an unknown field, a text; allowed: name, secret, secretFile, may; nearest known"
                        + " name: access.tokens[0].secret");
    }

    @Test
    void refusesWrongRights() {
        for (String wrong : List.of("raed:shop/", "read:", "metrics:a", "", "Read", "delete:a", "*")) {
            assertThat(problem("{'anonymous':['" + wrong + "']}"))
                    .isEqualTo("n.json: access.anonymous[0]: found \"" + wrong + "\"; allowed: " + Right.ALLOWED);
        }
        assertThat(problem("{'anonymous':['read:${EMPTY}']}")).startsWith("n.json: access.anonymous[0]: found \"read:\"");
    }

    @Test
    void refusesTokensThatCannotBeToldApart() {
        assertThat(tokenProblem("{'name':'t','secret':'a'},{'name':'t','secret':'b'}"))
                .isEqualTo("n.json: access.tokens[1]: found a second token with the name t; allowed: a unique name for each token");
        assertThat(tokenProblem("{'name':'t','secret':'${SECRET}'},{'name':'u','secret':'${SECRET}'}"))
                .isEqualTo("n.json: access.tokens[1]: found the secret of another token (not shown); allowed: a unique secret for each token");
    }

    @Test
    void refusesWrongIssuers() {
        assertThat(problem("{'issuers':[{'issuer':'i','audience':'a','keys':'http://issuer.example/keys'}]}"))
                .isEqualTo("n.json: access.issuers[0].keys: found \"http://issuer.example/keys\"; allowed: an https URL, or the path of a file");
        assertThat(problem("{'issuers':[{'issuer':'i','keys':'k'}]}")).startsWith("n.json: access.issuers[0].audience: found nothing");
        assertThat(problem("{'issuers':[{'issuer':'i','audience':'a','keys':'k','keysCa':'ca.crt'}]}"))
                .isEqualTo("n.json: access.issuers[0]: found keys in a file beside keysCa; allowed: an https URL for keys, or none of the two");
        for (String rule : List.of("{}", "{'claim':'c'}", "{'subject':'s','claim':'c','value':'v'}", "{'subject':'s','value':'v'}")) {
            assertThat(problem("{'issuers':[{'issuer':'i','audience':'a','keys':'k','rules':[" + rule + "]}]}"))
                    .isEqualTo("n.json: access.issuers[0].rules[0]: found another choice of fields; allowed: either subject, or claim and value");
        }
    }
}
