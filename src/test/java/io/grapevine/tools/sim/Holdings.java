package io.grapevine.tools.sim;

import io.grapevine.base.OpenAddressingIndex;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Measures how many elements each collection in a node holds, by class and field. It follows all references from the node,
 * so that no collection is overlooked. The map itself is left out, because it is bounded in bytes.
 */
final class Holdings {

    private static final Set<String> PACKAGES =
            Set.of("io.grapevine.node", "io.grapevine.replication", "io.grapevine.membership", "io.grapevine.roster",
                    "io.grapevine.lease");

    private static final Map<Class<?>, Field[]> FIELDS = new ConcurrentHashMap<>();

    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    private final ArrayDeque<Object> next = new ArrayDeque<>();
    private final Map<String, Integer> most = new TreeMap<>();

    private Holdings() {}

    /**
     * The sizes by class and field, such as {@code ReplicationOutput.messages}. If several objects have the field, the
     * largest counts.
     */
    static Map<String, Integer> of(Object node) {
        Holdings holdings = new Holdings();
        holdings.reach(node);
        for (Object each = holdings.next.poll(); each != null; each = holdings.next.poll()) {
            holdings.look(each);
        }
        return holdings.most;
    }

    private static boolean isOfNode(String packageName) {
        return PACKAGES.contains(packageName) || packageName.startsWith("io.grapevine.replication.");
    }

    private void look(Object object) {
        for (Field field : FIELDS.computeIfAbsent(object.getClass(), Holdings::fields)) {
            Object value = value(field, object);
            int size = value instanceof Collection<?> all ? all.size()
                    : value instanceof Map<?, ?> map ? map.size()
                    : value instanceof OpenAddressingIndex<?, ?> index ? index.size()
                    : -1;
            if (size >= 0) {
                most.merge(object.getClass().getSimpleName() + "." + field.getName(), size, Math::max);
            }
            if (value instanceof Collection<?> all) {
                all.forEach(this::reach);
            } else if (value instanceof Map<?, ?> map) {
                map.keySet().forEach(this::reach);
                map.values().forEach(this::reach);
            } else {
                reach(value);
            }
        }
    }

    private void reach(@Nullable Object object) {
        if (object != null && isOfNode(object.getClass().getPackageName()) && seen.add(object)) {
            next.add(object);
        }
    }

    private static Field[] fields(Class<?> type) {
        return Arrays.stream(type.getDeclaredFields())
                .filter(field -> !Modifier.isStatic(field.getModifiers()) && !field.getType().isPrimitive())
                .peek(field -> field.setAccessible(true))
                .toArray(Field[]::new);
    }

    private static @Nullable Object value(Field field, Object object) {
        try {
            return field.get(object);
        } catch (IllegalAccessException e) {
            throw new AssertionError(e);
        }
    }
}
