package io.grapevine.http.fast;

import io.grapevine.cache.Put;
import io.grapevine.cache.WriteOptions;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A plain put whose request has arrived completely. */
final class FastPathPut extends Put {

    private final Function<byte[], HttpRequest> request;
    private final long sinceNanos;
    private @Nullable String caller;

    /**
     * @param request returns the request for a key, if Vert.x has to handle it
     * @param packed as in {@link Put}
     * @param sinceNanos when the request was complete
     */
    FastPathPut(Function<byte[], HttpRequest> request, byte[] packed, WriteOptions options, long sinceNanos) {
        super(packed, options);
        this.request = request;
        this.sinceNanos = sinceNanos;
    }

    /** Sets who sent the request. */
    FastPathPut by(@Nullable String name) {
        caller = name;
        return this;
    }

    @Override
    public @Nullable String caller() {
        return caller;
    }

    HttpRequest request() {
        HttpRequest head = request.apply(key());
        // A template has the length of an earlier body.
        HttpUtil.setContentLength(head, value().length);
        return head;
    }

    long sinceNanos() {
        return sinceNanos;
    }
}
