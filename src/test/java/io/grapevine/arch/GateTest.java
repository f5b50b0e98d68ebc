package io.grapevine.arch;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.grapevine.redis.command.Client;
import io.grapevine.redis.command.Command;
import io.grapevine.redis.command.Gate;
import io.grapevine.redis.command.Replies;
import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.resp.Reply;
import io.grapevine.redis.resp.Request;
import io.grapevine.testkit.Slow;
import io.netty.channel.Channel;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that there is one way to a command of Redis clients, and one way out for its answer. */
@Slow
class GateTest {

    private static final String CHANNELS = Channel.class.getPackageName();
    private static final Set<String> SENDING = Set.of("write", "flush", "writeAndFlush");
    /**
     * A client that is refused has no replies that anything could wait for, a request over HTTP ends in a buffer, and the sentinel port neither reads nor
     * writes keys.
     */
    private static final Set<String> MAY_SEND = Set.of(Replies.class.getName(), "io.grapevine.redis.Farewell", "io.grapevine.redis.RequestChannel",
            "io.grapevine.redis.sentinel.SentinelConnection");

    @Test
    void onlyTheGateTakesTheHandlerOfACommand() {
        assertThat(aroundTheGate(redis())).isEmpty();
    }

    @Test
    void onlyRepliesSend() {
        assertThat(aroundReplies(redis())).isEmpty();
    }

    /** Proves that the rules find a way around. */
    @Test
    void findsWhoGoesAround() {
        JavaClass trespasser = new ClassFileImporter().importClass(Trespasser.class);
        assertThat(aroundTheGate(Stream.of(trespasser))).hasSize(2);
        assertThat(aroundReplies(Stream.of(trespasser))).hasSize(3);
        assertThat(redis().filter(type -> type.isEquivalentTo(Gate.class)).flatMap(GateTest::handlers)).isNotEmpty();
        assertThat(redis().filter(type -> type.isEquivalentTo(Replies.class)).flatMap(GateTest::sends)).hasSizeGreaterThan(2);
    }

    private static Stream<JavaClass> redis() {
        return Classes.PRODUCTION.stream().filter(type -> Classes.layer(type).equals("redis"));
    }

    private static List<String> aroundTheGate(Stream<JavaClass> types) {
        return types.filter(type -> !type.isEquivalentTo(Gate.class)).flatMap(GateTest::handlers).map(JavaAccess::getDescription).toList();
    }

    private static List<String> aroundReplies(Stream<JavaClass> types) {
        return types.filter(type -> !MAY_SEND.contains(type.getName())).flatMap(GateTest::sends).map(JavaAccess::getDescription).toList();
    }

    private static Stream<JavaAccess<?>> handlers(JavaClass type) {
        return Stream.<JavaAccess<?>>concat(type.getMethodCallsFromSelf().stream(), type.getMethodReferencesFromSelf().stream())
                .filter(call -> call.getTargetOwner().isEquivalentTo(Command.class) && call.getName().equals("handler"));
    }

    private static Stream<JavaAccess<?>> sends(JavaClass type) {
        return Stream.<JavaAccess<?>>concat(type.getMethodCallsFromSelf().stream(), type.getMethodReferencesFromSelf().stream())
                .filter(call -> call.getTargetOwner().getPackageName().startsWith(CHANNELS) && SENDING.contains(call.getName()));
    }

    /** Goes around both. */
    @SuppressWarnings("unused")
    private static final class Trespasser {

        void run(Client client, Command command, Request request, Reply reply) throws CommandException {
            command.handler().run(client, request, reply);
            Stream.of(command).map(Command::handler).forEach(handler -> {});
        }

        void send(Client client) {
            client.connection().channel().write("+OK\r\n");
            client.connection().channel().flush();
            client.connection().channel().pipeline().writeAndFlush("+OK\r\n");
        }
    }
}
