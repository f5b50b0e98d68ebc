package io.grapevine.config;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Finds the fields in which two configs differ. The components of the config records have the names of the fields. */
public final class ConfigDifferences {

    private ConfigDifferences() {}

    /** Returns paths such as {@code cache.maxBytes}. A section that only one of the configs has is named as a whole. */
    public static List<String> between(NodeConfig one, NodeConfig other) {
        List<String> fields = new ArrayList<>();
        compareComponents("", one, other, fields);
        return fields;
    }

    private static void compareComponents(String prefix, Object one, Object other, List<String> fields) {
        for (RecordComponent component : one.getClass().getRecordComponents()) {
            Object first = value(component, one);
            Object second = value(component, other);
            if (first != null && second != null && component.getType().isRecord() && component.getType() != HostPort.class) {
                compareComponents(prefix + component.getName() + ".", first, second, fields);
            } else if (!Objects.equals(first, second)) {
                fields.add(prefix + component.getName());
            }
        }
    }

    private static @Nullable Object value(RecordComponent component, Object section) {
        try {
            return component.getAccessor().invoke(section);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("the config records are public", e);
        }
    }
}
