package io.grapevine.cache.strong;

import io.grapevine.base.Now;
import io.grapevine.cache.ByteKeyCache;
import io.grapevine.cache.CacheEntry;
import io.grapevine.cache.EntryWrite;
import io.grapevine.cache.WriteAdmission;
import io.grapevine.cache.WriteResult;
import io.grapevine.cache.strong.WriteMessages.Forwarded;
import io.grapevine.cache.strong.WriteMessages.Reply;
import io.grapevine.cache.strong.WriteMessages.Verdict;
import io.grapevine.cache.threads.CallerName;
import io.grapevine.driver.LogContext;
import io.grapevine.node.Node;
import io.grapevine.store.block.Key;
import io.grapevine.strong.leader.CommandRunner;
import io.grapevine.strong.wire.Request;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the {@linkplain EntryWrite entry writes} of any node while this one leads the strong keys, and passes all other requests on. Used under the node's lock. */
final class LeaderWrites implements CommandRunner {

    /** The name of the logger is public: operators filter their logs by it. */
    private static final Logger LOG = LoggerFactory.getLogger("io.grapevine.cache.LeaderWrites");

    private final ByteKeyCache cache;
    private final WriteAdmission admission;
    /** Runs Redis commands; null on a node without them. */
    private volatile @Nullable CommandRunner commands;

    LeaderWrites(ByteKeyCache cache) {
        this.cache = cache;
        this.admission = new WriteAdmission(cache, true);
    }

    void setCommands(CommandRunner runner) {
        commands = runner;
    }

    @Override
    public void run(byte[] bytes, Execution execution) {
        if (!Request.isEntryWrite(bytes)) {
            if (commands == null) {
                execution.refuse(new IllegalStateException("this node runs no Redis commands"));
            } else {
                commands.run(bytes, execution);
            }
            return;
        }
        Forwarded request;
        try {
            request = WriteMessages.decodeRequest(bytes);
        } catch (RuntimeException e) {
            execution.refuse(e);
            return;
        }
        boolean[] isRemembered = {false};
        byte[] reply = cache.driver().call((node, now) -> {
            try {
                Reply ran = CallerName.as(request.caller(), () -> run(node, now, request));
                isRemembered[0] = execution.hasIdempotencyKey() && ran.result().isDone();
                return isRemembered[0]
                        ? WriteMessages.encodeBriefly(ran, request.write(), now.nanos())
                        : WriteMessages.encode(ran, request.write(), now.nanos());
            } catch (RuntimeException e) {
                report(e);
                return WriteMessages.encodeRefusal(e);
            }
        });
        // For all other requests, the journal knows whether something was written.
        execution.complete(reply, isRemembered[0]);
        serveBlocked();
    }

    private Reply run(Node node, Now now, Forwarded request) {
        EntryWrite write = request.write();
        Key key = cache.key(write.address);
        if (!cache.owners().leader().isWritable(key)) {
            return new Reply(Verdict.NOT_STRONG, new WriteResult(WriteResult.Status.NOT_FOUND, null, null));
        }
        if (request.revision() != null) {
            CacheEntry shown = cache.peek(write.address, now.nanos());
            if (!request.revision().equals(WriteMessages.revisionOf(shown))) {
                return new Reply(Verdict.CHANGED, new WriteResult(WriteResult.Status.PRECONDITION_FAILED, shown, null));
            }
        }
        admission.onCommand();
        if (write.kind != EntryWrite.Kind.CHECK) {
            cache.owners().checkWritable(key, write.address);
        }
        return new Reply(Verdict.RAN, write.apply(cache, node, now, key));
    }

    private void report(RuntimeException failure) {
        if (!WriteMessages.isRefusal(failure)) {
            LogContext.of(
                    cache.driver().name(),
                    () -> LOG.atError()
                            .addKeyValue(LogContext.EVENT, "request-failed")
                            .setCause(failure)
                            .log("A write to a strong key failed on the leader"));
        }
    }

    @Override
    public byte @Nullable [] readAsFollower(byte[] bytes) {
        return commands == null ? null : commands.readAsFollower(bytes);
    }

    @Override
    public void serveBlocked() {
        if (commands != null) {
            commands.serveBlocked();
        }
    }
}
