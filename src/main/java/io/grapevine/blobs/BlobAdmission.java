package io.grapevine.blobs;

import io.grapevine.cache.admission.Admission;
import io.grapevine.cache.admission.BlockingRequest;
import io.grapevine.cache.admission.Decision;
import io.grapevine.cache.admission.KeyUse;
import io.grapevine.cache.admission.Policy;
import io.grapevine.driver.NodeDriver;
import io.vertx.core.Context;

/**
 * Passes the conditional writes of blobs through the {@link Admission}, for HTTP and Java alike. A stale node refuses
 * them. It lets a conditional write of an entry lose to the value that it has missed, but the files of a replaced blob
 * are deleted, and cannot come back. Thread-safe.
 */
final class BlobAdmission {
    private final NodeDriver driver;
    private final Admission admission;

    BlobAdmission(NodeDriver driver) {
        this.driver = driver;
        this.admission = new Admission(driver, Policy.JAVA, null);
    }

    /** Throws if the write is refused. A thread that may block first waits for a lease that the node expects. */
    void admit(BlobCondition given) throws BlobException {
        if ((given instanceof TimedCondition timed ? timed.condition() : given) == BlobCondition.NONE) {
            return;
        }
        BlockingRequest request = new BlockingRequest(admission, KeyUse.IRREVERSIBLE, () -> KeyUse.IRREVERSIBLE);
        boolean mayWait = !Context.isOnEventLoopThread() && !driver.isInCall();
        if ((mayWait ? request.await() : request.decideNow()) != Decision.RUN) {
            throw new BlobException(
                    BlobException.Kind.UNAVAILABLE,
                    request.staleReason() + ", so it cannot check a conditional write of a blob; nothing was changed;"
                            + " retry, or ask another node");
        }
    }
}
