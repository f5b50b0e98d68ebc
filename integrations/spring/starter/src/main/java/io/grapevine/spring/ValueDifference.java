package io.grapevine.spring;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonIgnoreType;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.util.LinkedCaseInsensitiveMap;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

/**
 * Compares a value with the copy that was read back from its JSON. Classes of the program are compared field by field,
 * because their {@code equals} may be missing, or look only at an id. For one comparison.
 */
final class ValueDifference {

    private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            List<Field> fields = new ArrayList<>();
            ReflectionUtils.doWithFields(type, fields::add, field -> isCompared(type, field));
            return fields;
        }
    };

    private final TrustedClasses trusted;
    /** The copy of each object that is being compared, or was found equal. This ends cycles. */
    private final Map<Object, Object> copies = new IdentityHashMap<>();

    private ValueDifference(TrustedClasses trusted) {
        this.trusted = trusted;
    }

    /** Names the first part that the copy lacks, such as {@code the field shop.Account.blocked}; null if it has all. */
    static @Nullable String find(@Nullable Object value, @Nullable Object copy, TrustedClasses trusted) {
        return new ValueDifference(trusted).compare(value, copy, "the value");
    }

    /** @param place the innermost field around the value */
    private @Nullable String compare(@Nullable Object value, @Nullable Object copy, String place) {
        if (value == copy) {
            return null;
        } else if (value == null || copy == null) {
            return place;
        } else if (copies.put(value, copy) == copy) {
            return null;
        }
        String difference = compareContents(value, copy, place);
        if (difference != null) {
            copies.remove(value);
        }
        return difference;
    }

    private @Nullable String compareContents(Object value, Object copy, String place) {
        Class<?> type = value.getClass();
        if (!findsLike(value, copy)) {
            return place;
        } else if (value instanceof Optional<?> one && copy instanceof Optional<?> other) {
            return compare(one.orElse(null), other.orElse(null), place);
        } else if (value instanceof Map<?, ?> one && copy instanceof Map<?, ?> other) {
            String keys = compareInOrder(one.keySet(), other.keySet(), place);
            String inOrder = keys != null ? keys : compareInOrder(one.values(), other.values(), place);
            return inOrder == null ? null : compareInAnyOrder(pairs(one), pairs(other), place);
        } else if (value instanceof Collection<?> one && copy instanceof Collection<?> other) {
            String inOrder = compareInOrder(one, other, place);
            return inOrder == null || one instanceof List && !(other instanceof Set)
                    ? inOrder
                    : compareInAnyOrder(one, other, place);
        } else if (type.isArray() && copy.getClass().isArray()) {
            return type.componentType().isPrimitive()
                    ? Arrays.deepEquals(new Object[] {value}, new Object[] {copy}) ? null : place
                    : compareInOrder(elements(value), elements(copy), place);
        } else if (isProxy(type)) {
            // Its state is behind its methods, which is where Jackson reads it.
            return null;
        } else if (OwnTexts.isOfJava(type) || value instanceof Enum || hasEquals(type) && !isOfProgram(type)) {
            return !hasEquals(type) || value.equals(copy) || isSameNumber(value, copy) ? null : place;
        }
        return compareFields(value, copy, place);
    }

    /** JSON has the elements of a set or a map, but not the rules by which it orders and finds them. */
    private static boolean findsLike(Object value, Object copy) {
        return (copy instanceof Set || !(value instanceof Set))
                && value instanceof LinkedCaseInsensitiveMap == copy instanceof LinkedCaseInsensitiveMap
                && Objects.equals(comparatorOf(value), comparatorOf(copy));
    }

    /** Null for the natural order, and for none. */
    private static @Nullable Comparator<?> comparatorOf(Object value) {
        Comparator<?> comparator = value instanceof SortedSet<?> set
                ? set.comparator()
                : value instanceof SortedMap<?, ?> map ? map.comparator() : null;
        return Comparator.naturalOrder().equals(comparator) ? null : comparator;
    }

    private @Nullable String compareFields(Object value, Object copy, String place) {
        for (Field field : FIELDS.get(value.getClass())) {
            String name = "the field " + field.getDeclaringClass().getName() + "." + field.getName();
            String difference = field.getDeclaringClass().isInstance(copy)
                    ? compare(ReflectionUtils.getField(field, value), ReflectionUtils.getField(field, copy), name)
                    : copy.getClass().isInstance(value) ? name : place;
            if (difference != null) {
                return difference;
            }
        }
        return null;
    }

    private @Nullable String compareInOrder(Collection<?> values, Collection<?> others, String place) {
        if (values.size() != others.size()) {
            return place;
        }
        Iterator<?> other = others.iterator();
        for (Object value : values) {
            String difference = compare(value, other.next(), place);
            if (difference != null) {
                return difference;
            }
        }
        return null;
    }

    /** Elements that have no useful {@code equals} are searched for. */
    private @Nullable String compareInAnyOrder(Collection<?> values, Collection<?> others, String place) {
        Map<@Nullable Object, @Nullable Object> byEquals = new HashMap<>();
        others.forEach(other -> byEquals.put(other, other));
        for (Object value : values) {
            boolean isFound = byEquals.containsKey(value) && compare(value, byEquals.get(value), place) == null
                    || others.stream().anyMatch(other -> compare(value, other, place) == null);
            if (!isFound) {
                String inOrder = compareInOrder(values, others, place);
                return inOrder == null ? place : inOrder;
            }
        }
        return values.size() == others.size() ? null : place;
    }

    private static List<List<@Nullable Object>> pairs(Map<?, ?> map) {
        List<List<@Nullable Object>> pairs = new ArrayList<>();
        map.forEach((key, value) -> pairs.add(Arrays.<@Nullable Object>asList(key, value)));
        return pairs;
    }

    private static List<?> elements(Object array) {
        return IntStream.range(0, Array.getLength(array))
                .mapToObj(index -> Array.get(array, index))
                .toList();
    }

    /** Where the declared type is {@code Object}, JSON does not tell a small {@code Long} from an {@code Integer}. */
    private static boolean isSameNumber(Object value, Object copy) {
        try {
            return value instanceof Number
                    && copy instanceof Number
                    && new BigDecimal(value.toString()).compareTo(new BigDecimal(copy.toString())) == 0;
        } catch (NumberFormatException e) {
            return false;
        }
    }

    private boolean isOfProgram(Class<?> type) {
        return type.isRecord() || trusted.contain(type.getName());
    }

    private static boolean isProxy(Class<?> type) {
        return Proxy.isProxyClass(type) || type.getName().contains("$$") || type.getName().contains("$HibernateProxy");
    }

    private static boolean hasEquals(Class<?> type) {
        return Optional.ofNullable(ReflectionUtils.findMethod(type, "equals", Object.class))
                .filter(equals -> equals.getDeclaringClass() != Object.class)
                .isPresent();
    }

    /** A program says with {@code transient} or Jackson's annotations that a field need not be kept. */
    private static boolean isCompared(Class<?> type, Field field) {
        int modifiers = field.getModifiers();
        if (Modifier.isStatic(modifiers) || Modifier.isTransient(modifiers) || field.isSynthetic()) {
            return false;
        }
        JsonIgnoreProperties listed = AnnotationUtils.findAnnotation(type, JsonIgnoreProperties.class);
        String property = StringUtils.capitalize(field.getName());
        boolean isIgnored = isIgnored(field)
                || List.of(field.getName(), "get" + property, "is" + property).stream()
                        .anyMatch(getter -> isIgnored(ReflectionUtils.findMethod(type, getter)))
                || listed != null && List.of(listed.value()).contains(field.getName())
                || field.getType().isAnnotationPresent(JsonIgnoreType.class);
        return !isIgnored && !OwnTexts.isOfJava(field.getDeclaringClass()) && field.trySetAccessible();
    }

    private static boolean isIgnored(@Nullable AnnotatedElement member) {
        JsonIgnore ignore = member == null ? null : member.getAnnotation(JsonIgnore.class);
        return ignore != null && ignore.value();
    }
}
