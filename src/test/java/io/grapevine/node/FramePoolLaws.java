package io.grapevine.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Takes and releases frames in a random order. */
final class FramePoolLaws {

    @Test
    void reusesArraysButNeverThoseOfFramesInUse() {
        SplittableRandom random = new SplittableRandom(1);
        FramePool pool = new FramePool();
        List<Frame> taken = new ArrayList<>();
        Frame released = pool.take(10_000);
        int reusedCount = 0;
        for (int step = 0; step < 1_000; step++) {
            Frame frame = pool.take(random.nextInt(1, 300_000));
            reusedCount += frame.array()[0] != 0 ? 1 : 0;
            Arrays.fill(frame.array(), 0, frame.length(), (byte) (step | 1));
            assertThat(taken).noneMatch(other -> other.array() == frame.array());
            taken.add(frame);
            // A second release must not free the array under its next frame.
            released.release();
            while (taken.size() > random.nextInt(200)) {
                released = taken.remove(random.nextInt(taken.size()));
                released.release();
            }
        }
        assertThat(reusedCount).isPositive();
    }

    @Test
    void aBodyOutlivesItsFrame() {
        FramePool pool = new FramePool();
        Frame frame = pool.take(10_000);
        byte[] body = frame.body();
        frame.release();
        Arrays.fill(pool.take(10_000).array(), (byte) 1);
        assertThat(body).isEqualTo(new byte[10_000]);
    }
}
