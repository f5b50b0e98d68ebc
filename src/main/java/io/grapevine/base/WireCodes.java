package io.grapevine.base;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The codes that stand for the constants of an enum in messages. Unlike ordinals, they survive changes to the enum. Filled once, in a static initializer. */
public final class WireCodes<E extends Enum<E>> {

    private final String name;
    private final Map<E, Integer> codes;
    private final List<@Nullable E> constants = new ArrayList<>();

    public WireCodes(Class<E> type) {
        this.name = type.getSimpleName();
        this.codes = new EnumMap<>(type);
    }

    /** Assigns a code. A released code is never changed or reused. */
    public WireCodes<E> with(int code, E constant) {
        while (constants.size() <= code) {
            constants.add(null);
        }
        if (constants.set(code, constant) != null || codes.put(constant, code) != null) {
            throw new IllegalArgumentException(name + " assigns the code " + code + " or the constant " + constant + " twice");
        }
        return this;
    }

    public int encode(E constant) {
        Integer code = codes.get(constant);
        if (code == null) {
            throw new IllegalArgumentException(name + "." + constant + " has no code");
        }
        return code;
    }

    /** @throws IllegalArgumentException if no constant has this code */
    public E decode(int code) {
        E constant = code >= 0 && code < constants.size() ? constants.get(code) : null;
        if (constant == null) {
            throw new IllegalArgumentException("the code of " + name + " is " + code + "; allowed: " + codes.values());
        }
        return constant;
    }
}
