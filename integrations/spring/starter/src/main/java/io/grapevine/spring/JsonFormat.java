package io.grapevine.spring;

import io.grapevine.cache.WriteOptions;
import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;

/**
 * Values as JSON, with the settings of the program's own mapper. They have just the fields of the object, so that others can read and write them. Where
 * the type of a method or of a field is an interface, an abstract class or {@code Object}, a field {@code @class} names the class.
 *
 * <p>With the class in every value, others would have to write names of Java classes, and a renamed class would make values unreadable.
 */
abstract class JsonFormat implements ValueFormat {

    /** In a reason, it comes before the details that may differ from value to value. */
    static final String DETAIL = ". The cause: ";

    private static final String JSON = "application/json";
    private static final String TYPED = JSON + ";java=\"";

    private final TrustedClasses trusted;

    JsonFormat(TrustedClasses trusted) {
        this.trusted = trusted;
    }

    /** Whether a value may begin with the name of its class: that of an object, or of whatever else in an array behind it. */
    static boolean namesClass(byte[] json) {
        return startsWith(json, "{\"@class\":") || startsWith(json, "[\"");
    }

    private static boolean startsWith(byte[] json, String text) {
        for (int i = 0; i < text.length(); i++) {
            if (i == json.length || json[i] != text.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    /**
     * Reads a value back, and says why a hit would not equal it and what to change; null if it would.
     *
     * @param json what {@link #write} has made of the value
     */
    final @Nullable String findLoss(@Nullable Object value, byte[] json, Type type) {
        Object copy;
        try {
            copy = read(json, type);
        } catch (Exception e) {
            if (type == Object.class) {
                // A reader may name the class, and then needs no trust in the one that the entry names.
                return null;
            }
            String advice = value != null && value.getClass().getName().startsWith("org.springframework.http.")
                    ? "Put the annotation on a method that returns the body"
                    : "Use a record, or give the class a public constructor without arguments or one with @JsonCreator";
            return "Jackson cannot read it back. " + advice + DETAIL + e;
        }
        String part = ValueDifference.find(value, copy, trusted);
        return part == null
                ? null
                : part + " does not come back from JSON as it was. Give a field a getter and a setter or"
                        + " @JsonProperty, or mark it transient or @JsonIgnore if it need not be cached. Declare a"
                        + " value with its exact type, and use no set or map that has a comparator or ignores case";
    }

    /** Jackson's name of a type, such as {@code java.util.List<shop.User>}. */
    abstract String name(Type type);

    abstract Type named(String name);

    @Override
    public final String contentType(Type type) {
        String typed = type.equals(Object.class) ? JSON : TYPED + name(type) + '"';
        return WriteOptions.isContentType(typed) ? typed : JSON;
    }

    @Override
    public final Type type(String contentType) {
        if (!contentType.startsWith(TYPED) || !contentType.endsWith("\"")) {
            return Object.class;
        }
        String name = contentType.substring(TYPED.length(), contentType.length() - 1);
        if (!trusted.contain(name)) {
            throw new IllegalArgumentException("the package of " + name + " is not trusted; allowed: those of grapevine.cache.trusted-packages");
        }
        return named(name);
    }
}
