package io.grapevine.types;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;

/**
 * Takes out of numbers what another node has removed. An addition writes the whole number, so after a join it would
 * bring a removed one back. A number consists of a text and slots, and each of these parts was removed if another
 * version has seen its first write and lacks it. So the addition counts from zero, or ends with its writer's old slot.
 */
final class RemovedAmounts {

    private RemovedAmounts() {}

    /** As {@link TypedValue#withoutAmountsRemovedBy}. */
    static Fields remove(TypedValue.Type type, Fields fields, Fields other, Supplier<Write> write) {
        List<Field> affected = new ArrayList<>(0);
        Tree.visitDifference(other.tree(), fields.tree(), (theirs, field) -> {
            if (field != null && hasAny(type, field, other)) {
                affected.add(field);
            }
            return true;
        });
        if (affected.isEmpty()) {
            return fields;
        }
        Write removal = write.get();
        Fields rest = fields;
        for (Field field : affected) {
            List<Slot> slots = remainingSlots(type, field, other);
            Cell number = content(type, field);
            // A document has no number to add to unless somebody has set one.
            if (slots.isEmpty() || type == TypedValue.Type.DOCUMENT) {
                rest = rest.remove(removal, field.name());
            } else if (isTextRemoved(type, field, other)) {
                rest = rest.setNumber(removal, field.name(), null, new Cell.Sum(null, 0, slots));
            } else {
                rest = rest.setNumber(
                        removal, field.name(), number.text(), new Cell.Sum(number.setter(), number.setAt(), slots));
            }
        }
        return rest;
    }

    /** Whether a field has an addition that the other version has not seen, and parts that it has removed. */
    static boolean hasAny(TypedValue.Type type, Field field, Fields other) {
        Cell.Sum sum = type.hasNumbers() ? content(type, field).sum() : null;
        // The slots of ended runs were added up, not removed.
        if (sum == null || other.writers().indexOf(EndedRuns.WRITER) >= 0 || field.unseenBy(other.writers()) == null) {
            return false;
        }
        return isTextRemoved(type, field, other)
                || remainingSlots(type, field, other).size() < sum.slots().size();
    }

    private static boolean isTextRemoved(TypedValue.Type type, Field field, Fields other) {
        Cell number = content(type, field);
        Writer setter = number.setter();
        Field theirs = other.find(field.name());
        return setter != null
                && other.writers().contains(setter, number.setAt())
                && (theirs == null || content(type, theirs).setAt() != number.setAt());
    }

    private static List<Slot> remainingSlots(TypedValue.Type type, Field field, Fields other) {
        Field theirs = other.find(field.name());
        List<Slot> kept = theirs == null ? List.of() : slots(type, theirs);
        return slots(type, field).stream()
                .filter(slot -> !other.writers().contains(slot.writer(), slot.since())
                        || Collections.binarySearch(kept, slot, Slot.BY_ID) >= 0)
                .toList();
    }

    private static List<Slot> slots(TypedValue.Type type, Field field) {
        Cell.Sum sum = content(type, field).sum();
        return sum == null ? List.of() : sum.slots();
    }

    private static Cell content(TypedValue.Type type, Field field) {
        return type == TypedValue.Type.DOCUMENT ? DocumentText.content(field) : field.content();
    }
}
