package io.grapevine.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grapevine.access.AccessControl;
import io.grapevine.access.AccessSettings;
import io.grapevine.access.LimitSettings;
import io.grapevine.access.Refusal;
import io.grapevine.access.Right;
import io.grapevine.access.SecretHash;
import io.grapevine.access.TokenSettings;
import io.grapevine.cache.ByteKeyCache;
import io.grapevine.cache.redis.SharedScripts;
import io.grapevine.cache.threads.CallerName;
import io.grapevine.net.tls.ServerTls;
import io.grapevine.net.tls.TlsFiles;
import io.grapevine.testkit.Patience;
import io.grapevine.testkit.TestCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests who may use the Redis port, and for what: tokens, rights, limits and certificates. */
final class RedisAccessTest {

    @TempDir
    private Path directory;

    private static List<Right> rights(String... may) {
        return List.of(may).stream().map(right -> Objects.requireNonNull(Right.parse(right))).toList();
    }

    private static TokenSettings token(String name, String... may) {
        return new TokenSettings(name, SecretHash.of("secret-of-" + name), null, rights(may));
    }

    private static AccessControl access(LimitSettings limits, List<Right> anonymous, TokenSettings... tokens) throws Exception {
        return AccessControl.start(new AccessSettings(anonymous, List.of(tokens), List.of()), limits, "alpha");
    }

    @Test
    void asksForATokenFirst() throws Exception {
        AccessControl access = access(LimitSettings.NONE, List.of(), token("shop", "read:shop/", "write:shop/"));
        try (ServedRedis node = ServedRedis.start(access); RespClient client = node.client()) {
            for (String command : List.of("GET shop/a", "PING", "INFO", "COMMAND", "CLIENT ID", "FLUSHALL", "LPUSH a b")) {
                assertThat(client.run(command)).as(command).isEqualTo("-NOAUTH Authentication required.");
            }
            assertThat(client.run("HELLO 3")).startsWith("-NOAUTH HELLO must be called");
            assertThat(client.run("AUTH wrong")).startsWith("-WRONGPASS");
            assertThat(client.ask("SET", "a", "v".repeat(20_000))).startsWith("-ERR the command has more than 16384 bytes");
            assertThat(client.run("AUTH secret-of-shop")).isEqualTo("+OK");
            assertThat(client.run("SET shop/a 1")).isEqualTo("+OK");
            assertThat(client.run("RESET")).isEqualTo("+RESET");
            assertThat(client.run("GET shop/a")).startsWith("-NOAUTH");
            assertThat(client.run("HELLO 2 AUTH anybody secret-of-shop")).startsWith("[\"server\"");
            assertThat(client.run("GET shop/a")).isEqualTo("\"1\"");
            assertThat(access.refusedCount(Refusal.NO_TOKEN)).isGreaterThan(6);
        }
    }

    @Test
    void onlyAnAdminMayMonitor() throws Exception {
        AccessControl access = access(LimitSettings.NONE, List.of(), token("reader", "read", "list", "metrics"), token("boss", "admin"));
        try (ServedRedis node = ServedRedis.start(access); RespClient client = node.client()) {
            client.run("AUTH secret-of-reader");
            assertThat(client.run("MONITOR")).startsWith("-NOPERM");
            client.run("AUTH secret-of-boss");
            assertThat(client.run("MONITOR")).isEqualTo("+OK");
            assertThat(client.run("AUTH secret-of-reader")).isEqualTo("+OK");
            assertThat(client.reply()).endsWith("\"AUTH\" \"(redacted)\"");
            assertThat(client.isClosed()).as("a monitor that has lost its right is disconnected").isTrue();
        }
    }

    @Test
    void checksTheRightsForEachDatabase() throws Exception {
        AccessControl access = access(LimitSettings.NONE, List.of(), token("cache", "read@1", "write@1", "list@1", "read:public/"));
        try (ServedRedis node = ServedRedis.start(access); RespClient client = node.client()) {
            client.run("AUTH secret-of-cache");
            assertThat(client.run("SET a 0")).startsWith("-NOPERM");
            assertThat(client.run("DBSIZE")).startsWith("-NOPERM");
            assertThat(client.run("SUBSCRIBE __keyspace@0__:a")).startsWith("-NOPERM");
            assertThat(client.run("SELECT 1")).isEqualTo("+OK");
            assertThat(client.run("SET a 1")).isEqualTo("+OK");
            assertThat(client.ask("SET", "\u00ff", "1")).isEqualTo("+OK");
            assertThat(client.run("DBSIZE")).isEqualTo(":2");
            for (String refused : List.of("COPY a a DB 2", "MOVE a 2", "FLUSHALL", "EVAL redis.call('select',2);redis.call('set','a','1') 0")) {
                assertThat(client.run(refused)).as(refused).startsWith("-NOPERM");
            }
            client.run("MULTI");
            client.run("SELECT 2");
            client.run("SET a 2");
            assertThat(client.run("EXEC")).startsWith("[+OK, -NOPERM");
            assertThat(client.run("SET a 2")).startsWith("-NOPERM");
            assertThat(client.run("GET public/a")).isEqualTo("null");
            assertThat(client.ask("GET", "public/\u00ff")).isEqualTo("null");
            assertThat(client.run("SELECT 1")).isEqualTo("+OK");
            assertThat(client.run("FLUSHDB")).isEqualTo("+OK");
        }
    }

    /** The client that pushes the element also runs the command that has waited for it. */
    @Test
    void takesAnElementInTheNameOfWhoHasWaitedForIt() throws Exception {
        AccessControl access = access(LimitSettings.NONE, List.of(), token("shop", "write", "metrics"), token("billing", "read", "write"));
        try (ServedRedis node = ServedRedis.start(access); RespClient shop = node.client(); RespClient billing = node.client()) {
            shop.run("AUTH secret-of-shop");
            billing.run("AUTH secret-of-billing");
            billing.send("BLPOP jobs 0\r\n");
            await().atMost(Patience.TIME).until(() -> shop.run("INFO clients").contains("blocked_clients:1\r\n"));
            List<String> callers = new CopyOnWriteArrayList<>();
            CallerName.want();
            ByteKeyCache.of(node.cache).changes().follow(() -> callers.add(String.valueOf(CallerName.get())));
            assertThat(shop.run("RPUSH jobs a")).isEqualTo(":1");
            assertThat(billing.reply()).isEqualTo("[\"jobs\", \"a\"]");
            assertThat(callers).containsExactly("shop", "billing");
        }
    }

    /** Each line has a command, and the tokens that may run it. */
    @Test
    void checksTheRightsForEachKey() throws Exception {
        List<String> tokens = List.of("reader", "writer", "lister", "admin");
        String cases = """
                GET shop/a: reader admin
                MGET shop/a shop/b: reader admin
                MGET shop/a other: admin
                SET shop/a 1: writer admin
                SET shop/a 1 GET: admin
                SET other 1: admin
                MSET shop/a 1 shop/b 2: writer admin
                MSET shop/a 1 other 2: admin
                GETSET shop/a 1: admin
                APPEND shop/a 1: admin
                DEL shop/b: writer admin
                EXPIRE shop/a 100: writer admin
                TTL shop/a: reader admin
                WATCH shop/a: reader admin
                WATCH other: admin
                COPY shop/a shop/c: admin
                RENAME shop/a shop/a: admin
                OBJECT ENCODING shop/a: reader admin
                SADD shop/s x: writer admin
                SMEMBERS shop/s: reader admin
                SPOP shop/s: admin
                ZADD shop/z 1 x: writer admin
                ZADD shop/z INCR 1 x: admin
                ZUNION 2 shop/z shop/s: reader admin
                ZUNION 2 shop/z other/s: admin
                XADD shop/x MAXLEN 9 * f v: writer admin
                XREAD BLOCK 1 STREAMS shop/x shop/y 0 0: reader admin
                XREAD STREAMS shop/x other/x 0 0: admin
                HEXPIRE shop/h 9 FIELDS 1 f: writer admin
                HTTL shop/h FIELDS 1 f: reader admin
                HGETEX shop/h FIELDS 1 f: admin
                LPUSH shop/l 1: writer admin
                LPOP shop/l: admin
                BRPOP shop/l shop/m 0.001: admin
                BLMOVE shop/l shop/m LEFT LEFT 0.001: admin
                SORT shop/s ALPHA: reader admin
                SORT shop/s BY shop/w* GET shop/w*: reader admin
                SORT shop/s BY w*: admin
                SORT shop/s ALPHA GET *: admin
                SORT shop/s ALPHA STORE shop/m: admin
                SETBIT shop/a 1 1: admin
                BITCOUNT shop/a: reader admin
                BITOP NOT shop/b shop/a: admin
                PFADD shop/p x: admin
                PFCOUNT shop/p: reader admin
                GEORADIUS shop/g 1 1 1 km: reader admin
                GEORADIUS shop/g 1 1 1 km STORE shop/h: admin
                GEOSEARCHSTORE shop/h shop/g FROMLONLAT 1 1 BYRADIUS 1 km: admin
                DUMP shop/a: reader admin
                SWAPDB 3 4: admin
                KEYS shop/*: lister admin
                KEYS *: admin
                KEYS sho?/a: admin
                SCAN 0 MATCH shop/a*: lister admin
                SCAN 0: admin
                DBSIZE: admin
                RANDOMKEY: admin
                CLIENT LIST: admin
                CONFIG SET slowlog-max-len 1: admin
                PING: reader writer lister admin
                CLIENT ID: reader writer lister admin
                FLUSHALL: admin
                """;
        AccessControl access = access(LimitSettings.NONE, List.of(), token("reader", "read:shop/"), token("writer", "write:shop/"),
                token("lister", "list:shop/"), token("admin", "admin"));
        try (ServedRedis node = ServedRedis.start(access)) {
            for (String token : tokens) {
                try (RespClient client = node.client()) {
                    client.run("AUTH secret-of-" + token);
                    for (String line : cases.lines().toList()) {
                        String command = line.substring(0, line.indexOf(':'));
                        boolean allowed = List.of(line.substring(line.indexOf(':') + 2).split(" ")).contains(token);
                        node.cache.put("shop/a", new byte[1]);
                        String reply = client.run(command);
                        assertThat(!reply.startsWith("-NOPERM")).as(token + ": " + command + ": " + reply).isEqualTo(allowed);
                        assertThat(allowed && reply.startsWith("-")).as(token + ": " + command + ": " + reply).isFalse();
                    }
                }
            }
        }
    }

    @Test
    void storesOnlyWhatMayBeReadWhereItMayBeWritten() throws Exception {
        AccessControl access = access(LimitSettings.NONE, rights("read:shop/", "write:copy/"));
        try (ServedRedis node = ServedRedis.start(access); RespClient client = node.client()) {
            assertThat(client.run("SUNIONSTORE copy/t shop/s shop/t")).isEqualTo(":0");
            assertThat(client.run("SUNIONSTORE copy/t shop/s copy/s")).startsWith("-NOAUTH");
            assertThat(client.run("ZUNIONSTORE copy/t 2 shop/s shop/t")).isEqualTo(":0");
            assertThat(client.run("ZUNIONSTORE copy/t 2 shop/s copy/s")).startsWith("-NOAUTH");
            assertThat(client.run("ZRANGESTORE shop/t shop/s 0 1")).startsWith("-NOAUTH");
        }
    }

    @Test
    void tellsAClientWhatItMayDo() throws Exception {
        AccessControl access = access(LimitSettings.NONE, List.of(), token("reader", "read:shop*/", "list:shop*/"), token("other", "admin"));
        try (ServedRedis node = ServedRedis.start(access); RespClient client = node.client()) {
            client.run("AUTH secret-of-reader");
            assertThat(client.run("ACL LIST")).isEqualTo("[\"user reader on %R~shop\\*/* &shop\\*/* +@all\"]");
            assertThat(client.run("ACL GETUSER other")).isEqualTo("null");
            assertThat(client.run("ACL DRYRUN reader GET shop*/a")).isEqualTo("+OK");
            assertThat(client.run("ACL DRYRUN reader SET shop*/a 1")).isEqualTo("\"This user has no permissions to run the 'set' command: it needs the right 'write'\"");
        }
    }

    @Test
    void queuesNoCommandThatIsNotAllowed() throws Exception {
        AccessControl access = access(LimitSettings.NONE, rights("read"));
        try (ServedRedis node = ServedRedis.start(access); RespClient client = node.client()) {
            client.run("MULTI");
            assertThat(client.run("GET a")).isEqualTo("+QUEUED");
            assertThat(client.run("SET a 1")).startsWith("-NOAUTH");
            assertThat(client.run("EXEC")).startsWith("-EXECABORT");
        }
    }

    @Test
    void limitsCommandsLikeRequests() throws Exception {
        AccessControl access = access(new LimitSettings(5, 0), rights("admin"));
        try (ServedRedis node = ServedRedis.start(access); RespClient client = node.client()) {
            client.send("PING\r\n".repeat(100));
            int refused = 0;
            for (int i = 0; i < 100; i++) {
                refused += client.reply().equals("-ERR too many commands; retry later") ? 1 : 0;
            }
            assertThat(refused).isBetween(80, 95);
        }
    }

    /** A secret is replaced in its file: connections with a secret that stays go on, others learn that they have to sign in again. */
    @Test
    void noticesThatATokenWasWithdrawn() throws Exception {
        Path file = Files.writeString(directory.resolve("secrets"), "old-secret\nnew-secret\n");
        AccessControl access = access(LimitSettings.NONE, List.of(), new TokenSettings("shop", null, file.toString(), rights("admin")));
        try (ServedRedis node = ServedRedis.start(access); RespClient one = node.client(); RespClient other = node.client()) {
            assertThat(one.run("AUTH old-secret")).isEqualTo("+OK");
            assertThat(other.run("AUTH new-secret")).isEqualTo("+OK");
            Files.writeString(file, "new-secret\n");
            access.refresh();
            assertThat(one.run("SET a 1")).startsWith("-NOAUTH the token has expired");
            assertThat(one.isClosed()).isTrue();
            assertThat(other.run("SET a 1")).isEqualTo("+OK");
            assertThat(other.run("GET a")).isEqualTo("\"1\"");
        }
    }

    /** A secret may belong to another token by then. */
    @Test
    void checksTheRightsOfATransactionAgainWhenItRuns() throws Exception {
        Path writers = Files.writeString(directory.resolve("writers"), "secret\n");
        Path readers = Files.writeString(directory.resolve("readers"), "other\n");
        AccessControl access = access(LimitSettings.NONE, List.of(), new TokenSettings("writer", null, writers.toString(), rights("read", "write")),
                new TokenSettings("reader", null, readers.toString(), rights("read")));
        try (ServedRedis node = ServedRedis.start(access); RespClient client = node.client()) {
            client.run("AUTH secret");
            client.run("MULTI");
            client.run("SET a 1");
            client.run("GET a");
            Files.writeString(writers, "other\n");
            Files.writeString(readers, "secret\n");
            access.refresh();
            assertThat(client.run("EXEC")).isEqualTo("[-NOPERM 'set' needs the right 'write' for its keys, which this token does not have, null]");
        }
    }

    // ---- TLS

    private ServerTls tls(TestCertificate authority, boolean optional, boolean withClientCa) throws Exception {
        authority.issue("server").write(directory);
        Path clientCa = withClientCa ? Files.writeString(directory.resolve("ca.crt"), authority.pem()) : null;
        return ServerTls.load("alpha", new TlsFiles(directory.resolve("tls.crt"), directory.resolve("tls.key"), clientCa), optional);
    }

    private static RespClient secure(ServedRedis node, TestCertificate authority, @Nullable TestCertificate own) throws IOException {
        SSLContext context = authority.client(own);
        return new RespClient(context.getSocketFactory().createSocket("127.0.0.1", node.port()));
    }

    @Test
    void aSubscriberWhoseAuthorityIsRemovedIsDisconnected() throws Exception {
        TestCertificate authority = TestCertificate.authority("ca");
        ServerTls tls = tls(authority, false, true);
        try (ServedRedis node = ServedRedis.start(tls);
                RespClient client = secure(node, authority, authority.issue("shop"))) {
            assertThat(client.run("SUBSCRIBE news")).contains("news");
            Files.writeString(directory.resolve("ca.crt"), TestCertificate.authority("other").pem());
            tls.reload();
            assertThat(client.isClosed()).isTrue();
        }
    }

    @Test
    void speaksTls() throws Exception {
        TestCertificate authority = TestCertificate.authority("ca");
        String value = "v".repeat(100_000);
        try (ServedRedis node = ServedRedis.start(tls(authority, false, false))) {
            try (RespClient client = secure(node, authority, null)) {
                for (int i = 0; i < 20; i++) {
                    client.send(RespClient.command(List.of("SET", "k", value)) + "GET k\r\n");
                    assertThat(client.reply()).isEqualTo("+OK");
                    assertThat(client.reply()).hasSize(value.length() + 2);
                }
                client.run("QUIT");
                assertThat(client.isClosed()).isTrue();
            }
            try (RespClient plain = node.client()) {
                assertThat(plain.run("PING")).isEqualTo("-ERR this port takes TLS");
            }
        }
        try (ServedRedis node = ServedRedis.start(tls(authority, true, false)); RespClient plain = node.client(); RespClient client = secure(node, authority, null)) {
            assertThat(plain.run("PING")).isEqualTo("+PONG");
            assertThat(client.run("PING")).isEqualTo("+PONG");
        }
    }

    @Test
    void asksForACertificate() throws Exception {
        TestCertificate authority = TestCertificate.authority("ca");
        try (ServedRedis node = ServedRedis.start(tls(authority, false, true))) {
            try (RespClient client = secure(node, authority, authority.issue("client"))) {
                assertThat(client.run("SET k v")).isEqualTo("+OK");
                assertThat(client.run("GET k")).isEqualTo("\"v\"");
            }
            try (RespClient without = secure(node, authority, null)) {
                assertThat(without.run("GET k")).startsWith("-NOAUTH the client sent no certificate");
                assertThat(without.isClosed()).isTrue();
            }
        }
    }

    @Test
    void aFunctionRunsWithTheRightsOfItsCallerWhoCannotChangeOrReadIt() throws Exception {
        AccessControl access = access(LimitSettings.NONE, List.of(), token("shop", "read:shop/", "write:shop/"), token("app", "read", "write"));
        String library = FunctionsTest.library("counters", "count", "return redis.call('INCR', args[1])");
        try (ServedRedis node = ServedRedis.start(access); RespClient client = node.client()) {
            client.run("AUTH secret-of-app");
            assertThat(client.ask("FUNCTION", "LOAD", library)).isEqualTo("\"counters\"");
            assertThat(client.run("FUNCTION LIST WITHCODE")).contains("INCR");
            client.run("AUTH secret-of-shop");
            assertThat(client.ask("FUNCTION", "LOAD", "REPLACE", library)).startsWith("-NOPERM");
            for (String command : List.of("FUNCTION DELETE counters", "FUNCTION FLUSH", "FUNCTION RESTORE x", "FUNCTION DUMP", "FUNCTION LIST WITHCODE",
                    "FCALL count 0 other")) {
                assertThat(client.run(command)).as(command).startsWith("-NOPERM");
            }
            assertThat(client.run("FUNCTION LIST")).contains("counters");
            assertThat(client.run("FCALL count 0 shop/visits")).isEqualTo(":1");
        }
    }

    @Test
    void aLimitedTokenCannotDisturbOtherClients() throws Exception {
        AccessControl access = access(LimitSettings.NONE, List.of(),
                token("reader", "read:shop/"), token("probe", "metrics"), token("shop", "admin:shop/", "write@0"), token("app", "write"));
        try (ServedRedis node = ServedRedis.start(access); RespClient app = node.client(); RespClient other = node.client()) {
            app.run("AUTH secret-of-app");
            String hash = app.ask("SCRIPT", "LOAD", "return 'kept'").replace("\"", "");
            String redirect = "CLIENT TRACKING ON REDIRECT " + app.run("CLIENT ID").replace(":", "");
            for (String name : List.of("shop", "probe", "reader")) {
                other.run("AUTH secret-of-" + name);
                assertThat(other.run("SCRIPT FLUSH")).as(name).startsWith("-NOPERM 'script|flush' needs the right 'write' for all keys,");
                assertThat(other.run(redirect)).as(name).startsWith("-NOPERM");
            }
            String last = "";
            for (int i = 0; i <= SharedScripts.MAX_SCRIPTS; i++) {
                last = other.ask("SCRIPT", "LOAD", "return 'own' -- " + i).replace("\"", "");
            }
            assertThat(other.ask("EVALSHA", last, "0")).isEqualTo("\"own\"");
            assertThat(app.ask("EVALSHA", hash, "0")).isEqualTo("\"kept\"");

            other.run("AUTH secret-of-app");
            assertThat(other.run(redirect)).isEqualTo("+OK");
            assertThat(other.run("SCRIPT FLUSH")).isEqualTo("+OK");
        }
    }

    @Test
    void aCallerCannotRedirectToAnotherOneWithTheSameName() throws Exception {
        AccessControl access = access(LimitSettings.NONE, rights("read"), token("default", "write"));
        try (ServedRedis node = ServedRedis.start(access);
                RespClient app = node.client();
                RespClient anonymous = node.client()) {
            app.run("AUTH secret-of-default");
            assertThat(anonymous.run("CLIENT TRACKING ON REDIRECT " + app.run("CLIENT ID").replace(":", "")))
                    .startsWith("-NOPERM");
        }
    }
}
