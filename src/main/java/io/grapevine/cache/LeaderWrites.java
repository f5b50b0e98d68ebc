package io.grapevine.cache;

import io.grapevine.base.Now;
import io.grapevine.cache.WriteMessages.Forwarded;
import io.grapevine.cache.WriteMessages.Reply;
import io.grapevine.cache.WriteMessages.Verdict;
import io.grapevine.cache.threads.CallerName;
import io.grapevine.driver.LogContext;
import io.grapevine.node.Node;
import io.grapevine.node.strong.StrongEntries;
import io.grapevine.store.block.Key;
import io.grapevine.strong.leader.CommandRunner;
import io.grapevine.strong.wire.Request;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the {@linkplain EntryWrite entry writes} of any node while this one leads the strong keys, and passes all other requests on. Used under the node's lock. */
final class LeaderWrites implements CommandRunner {

    private static final Logger LOG = LoggerFactory.getLogger(LeaderWrites.class);

    private final ByteKeyCache cache;
    private final CommandRunner commands;
    private final WriteAdmission admission;

    /** @param commands runs Redis commands */
    LeaderWrites(ByteKeyCache cache, CommandRunner commands) {
        this.cache = cache;
        this.commands = commands;
        this.admission = cache.leaderAdmission();
    }

    @Override
    public void run(byte[] bytes, Execution execution) {
        if (!Request.isEntryWrite(bytes)) {
            commands.run(bytes, execution);
            return;
        }
        Forwarded request;
        try {
            request = WriteMessages.decodeRequest(bytes);
        } catch (RuntimeException e) {
            execution.refuse(e);
            return;
        }
        byte[] reply = cache.driver.call((node, now) -> {
            try {
                return WriteMessages.encode(CallerName.as(request.caller(), () -> run(node, now, request)), request.write(), now.nanos());
            } catch (RuntimeException e) {
                report(e);
                return WriteMessages.encodeRefusal(e);
            }
        });
        // The journal knows whether something was written.
        execution.complete(reply, false);
        commands.serveBlocked();
    }

    private Reply run(Node node, Now now, Forwarded request) {
        EntryWrite write = request.write();
        Key key = cache.key(write.address);
        if (!StrongEntries.of(cache.map).isWritable(key)) {
            return new Reply(Verdict.NOT_STRONG, WriteResult.NOTHING);
        }
        if (request.revision() != null) {
            CacheEntry shown = cache.peek(write.address, now.nanos());
            if (!request.revision().equals(WriteMessages.revisionOf(shown))) {
                return new Reply(Verdict.CHANGED, new WriteResult(WriteResult.Status.PRECONDITION_FAILED, shown));
            }
        }
        admission.onCommand();
        return new Reply(Verdict.RAN, write.apply(cache.writer(), node, now, key));
    }

    private void report(RuntimeException failure) {
        if (!WriteMessages.isRefusal(failure)) {
            LogContext.of(cache.driver.name(), () -> LOG.atError().addKeyValue(LogContext.EVENT, "request-failed").setCause(failure)
                    .log("A write to a strong key failed on the leader"));
        }
    }

    @Override
    public byte @Nullable [] readAsFollower(byte[] bytes) {
        return commands.readAsFollower(bytes);
    }

    @Override
    public void serveBlocked() {
        commands.serveBlocked();
    }
}
