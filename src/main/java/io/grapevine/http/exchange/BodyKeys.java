package io.grapevine.http.exchange;

import io.grapevine.cache.Precondition;
import io.grapevine.cache.admission.KeyUse;
import io.grapevine.http.syntax.BadRequestException;
import org.jspecify.annotations.Nullable;

/** A parsed body that declares the keys of its request, as the table {@link Route} does for a key in the path. */
public interface BodyKeys {
    /** Reads a body. */
    @FunctionalInterface
    interface Parser<T> {
        @Nullable
        T parse(byte[] body) throws BadRequestException;
    }

    /** Answers the request when it is admitted. */
    @FunctionalInterface
    interface Handler<T> {
        void handle(T parsed) throws BadRequestException;
    }

    int count();

    /** The address of a key. */
    byte[] key(int index);

    /** What the request does with a merged key that this node lacks. */
    KeyUse useIfMissing(int index);

    /** That use for a put. */
    static KeyUse useOfPut(Precondition precondition, boolean keepsTtl) {
        if (precondition == Precondition.ABSENT) {
            return KeyUse.CREATE;
        }
        return precondition == Precondition.NONE && !keepsTtl ? KeyUse.WRITE : KeyUse.CHANGE_MISSING;
    }
}
