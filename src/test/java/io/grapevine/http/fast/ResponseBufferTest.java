package io.grapevine.http.fast;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.http.syntax.Etags;
import io.grapevine.http.syntax.Freshness;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class ResponseBufferTest {

    private final EmbeddedChannel channel = new EmbeddedChannel(new ChannelInboundHandlerAdapter());
    private final ResponseBuffer responses = new ResponseBuffer(channel.pipeline().firstContext(), () -> null);
    private final ResponseEncoder encoder = new ResponseEncoder(new Etags(), new Freshness(0, () -> false), false, "");

    @AfterEach
    void close() {
        channel.finishAndReleaseAll();
    }

    private void answer(String text) {
        responses.add(encoder.begin(text.getBytes(StandardCharsets.US_ASCII)));
        responses.flush();
    }

    private String sent() {
        StringBuilder all = new StringBuilder();
        for (ByteBuf next = channel.readOutbound(); next != null; next = channel.readOutbound()) {
            all.append(next.toString(StandardCharsets.US_ASCII));
            next.release();
        }
        return all.toString();
    }

    @Test
    void holdsBackWhatFollowsAndReadsLittleMeanwhile() {
        answer("a");
        assertThat(sent()).isEqualTo("a");
        responses.hold();
        answer("b");
        responses.hold();
        answer("c");
        responses.release();
        assertThat(channel.config().isAutoRead()).isTrue();
        String many = "d".repeat(8_192);
        answer(many);
        assertThat(channel.config().isAutoRead()).isFalse();
        assertThat(sent()).isEmpty();
        responses.release();
        assertThat(sent()).isEqualTo("bc" + many);
        assertThat(channel.config().isAutoRead()).isTrue();
        answer("e");
        assertThat(sent()).isEqualTo("e");
    }

    /** Otherwise a client would be the faster the more it sends together. */
    @Test
    void readsNothingMoreAfterManyRequestsAtOnce() {
        responses.hold();
        String many = "a".repeat(32_769);
        responses.add(encoder.begin(many.getBytes(StandardCharsets.US_ASCII)));
        assertThat(sent()).isEmpty();
        assertThat(channel.config().isAutoRead()).isFalse();
        responses.release();
        assertThat(sent()).isEqualTo(many);
        assertThat(channel.config().isAutoRead()).isTrue();
    }
}
