package io.grapevine.ops.verify;

import io.grapevine.net.secure.RequestSocket;
import io.vertx.core.Future;
import io.vertx.core.WorkerExecutor;
import java.nio.ByteBuffer;
import java.util.List;

/** A member that answers questions, one after the other. For one event loop. */
abstract class QuestionedMember {

    private final String name;

    QuestionedMember(String name) {
        this.name = name;
    }

    String name() {
        return name;
    }

    /** Fails if the member is gone, or does not answer within this time. */
    abstract Future<ByteBuffer> ask(ByteBuffer question, long answerMillis);

    abstract void close();

    /** This node. */
    static QuestionedMember local(String name, HeldEntries held, WorkerExecutor workers) {
        return new QuestionedMember(name) {
            @Override
            Future<ByteBuffer> ask(ByteBuffer question, long answerMillis) {
                return workers.executeBlocking(() -> held.answer(question), false);
            }

            @Override
            void close() {
                // It has no connection.
            }
        };
    }

    /** Another node. */
    static QuestionedMember remote(String name, RequestSocket socket) {
        return new QuestionedMember(name) {
            @Override
            Future<ByteBuffer> ask(ByteBuffer question, long answerMillis) {
                return socket.ask(List.of(question), answerMillis);
            }

            @Override
            void close() {
                socket.close("the comparison has ended");
            }
        };
    }
}
