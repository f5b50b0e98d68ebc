package io.grapevine.cache;

import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The non-blocking form of {@link Loader}.
 *
 * @param <V> the type of the values
 */
@FunctionalInterface
public interface AsyncLoader<V> {

    /** Must return at once. */
    CompletionStage<@Nullable V> load(String key) throws Exception;
}
