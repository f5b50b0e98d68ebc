package io.grapevine.redis.places;

import io.grapevine.redis.command.Client;
import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.resp.Reply;
import io.grapevine.redis.resp.Request;
import io.netty.channel.EventLoop;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/** Commands of one client that are sent elsewhere at the same time. It gets their replies in its order. For one event loop. */
final class SentTogether {

    /** Writes a reply. An exception is the reply instead, if nothing was written. */
    @FunctionalInterface
    interface Answer {
        void write(Reply reply) throws CommandException;
    }

    private final EventLoop loop;
    private final Function<Throwable, CommandException> errors;
    private final List<Supplier<Future<Answer>>> commands = new ArrayList<>();
    private final List<Answer> answers = new ArrayList<>();
    private int missing;

    /** @param errors tells the client why a command has failed */
    SentTogether(EventLoop loop, Function<Throwable, CommandException> errors) {
        this.loop = loop;
        this.errors = errors;
    }

    void add(Supplier<Future<Answer>> command) {
        commands.add(command);
    }

    int size() {
        return commands.size();
    }

    /** Sends all. The client gets no other reply before. */
    void send(Client client, Request first) {
        client.connection().suspend();
        missing = commands.size();
        for (int i = 0; i < commands.size(); i++) {
            int at = i;
            answers.add(reply -> {});
            commands.get(i).get().onComplete(done -> loop.execute(() -> {
                answers.set(at, done.succeeded() ? done.result() : reply -> {
                    throw errors.apply(done.cause());
                });
                if (--missing == 0) {
                    client.connection().resume(first, (sameClient, sameRequest, into) -> write(into));
                }
            }));
        }
    }

    private void write(Reply reply) throws CommandException {
        for (Answer answer : answers) {
            try {
                answer.write(reply);
            } catch (CommandException e) {
                if (answers.size() == 1) {
                    throw e;
                }
                reply.error(e.line());
            }
        }
    }
}
