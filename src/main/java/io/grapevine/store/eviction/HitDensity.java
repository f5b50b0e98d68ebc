package io.grapevine.store.eviction;

/**
 * Learns how soon entries are used again, and tells by it how much an entry is worth keeping: the hits to expect from it for the time that it has to stay (Beckmann,
 * Chen, Cidon: "LHD: Improving Cache Hit Rate by Maximizing Hit Density", 2018).
 *
 * <p>That depends on how often an entry was used lately, and on how long ago it was used last. So it keeps the popular ones where few keys are popular, the latest
 * ones where programs return to what they have just read, and a part of a loop that is too long for the cache. Uses that come after an eviction count as well.
 *
 * <p>Readers count uses without synchronization. A count may get lost.
 */
final class HitDensity {

    /** Ages up to 24,576 ticks, in two steps for each power of 2. */
    private static final int AGES = 30;
    /** How many uses the entries of each class have at least. */
    private static final int[] LEAST_USES = {0, 2, 3, 4, 7, 11, 16, 26};
    static final int CLASSES = LEAST_USES.length;
    /** How many uses it takes to learn anything. */
    private static final int FEW = 500;
    /** With how little of a class nothing is learned of it. */
    private static final int FEW_OF_CLASS = 20;
    /** How much of what was counted before stays when it has learned. */
    private static final float KEPT = 0.8F;

    /** How often entries of each class were used, and after that use again at each age. */
    private final float[] began = new float[CLASSES];
    private final float[] again = new float[CLASSES * AGES];
    private final float[] density = new float[CLASSES * AGES];
    private int uses;

    /** At first the latest ones are kept, and of those the ones that are used most. */
    HitDensity() {
        for (int usedClass = 0; usedClass < CLASSES; usedClass++) {
            for (int age = 0; age < AGES; age++) {
                density[usedClass * AGES + age] = (1F + usedClass) / (1 + youngest(age));
            }
        }
    }

    /** The class of entries that were used this often lately. */
    static int classOf(int uses) {
        int found = CLASSES - 1;
        while (uses < LEAST_USES[found]) {
            found--;
        }
        return found;
    }

    /** The least number of uses in a class. */
    static int usesIn(int usedClass) {
        return Math.max(1, LEAST_USES[usedClass]);
    }

    // ---- thread-safe

    /** Counts the first use of an entry that nothing is known of. */
    void onFirst(int usedClass) {
        uses++;
        began[usedClass]++;
    }

    /**
     * Counts a use of an entry that was used before.
     *
     * @param before the class that the entry was in
     * @param age how many ticks ago it was used
     * @param after the class that it is in now
     */
    void onAgain(int before, int age, int after) {
        again[before * AGES + indexOf(age)]++;
        onFirst(after);
    }

    // ---- for the writing thread

    /** How much an entry is worth keeping, beside others. */
    float of(int usedClass, int age) {
        return density[usedClass * AGES + indexOf(age)];
    }

    /**
     * Learns from what was counted, if that is enough.
     *
     * @param enough how many uses are
     */
    void learn(int enough) {
        if (uses < Math.max(FEW, enough)) {
            return;
        }
        uses = 0;
        boolean isAnyUsedAgain = false;
        for (float count : again) {
            isAnyUsedAgain |= count > 0;
        }
        for (int usedClass = 0; usedClass < CLASSES && isAnyUsedAgain; usedClass++) {
            if (began[usedClass] >= FEW_OF_CLASS) {
                learnClass(usedClass * AGES, began[usedClass]);
            }
        }
        for (int i = 0; i < began.length; i++) {
            began[i] *= KEPT;
        }
        for (int i = 0; i < again.length; i++) {
            again[i] *= KEPT;
        }
    }

    private void learnClass(int from, float count) {
        float usedAgain = 0;
        for (int age = 0; age < AGES; age++) {
            usedAgain += again[from + age];
        }
        float left = Math.max(count, usedAgain);
        for (int age = 0; age < AGES; age++) {
            density[from + age] = best(from, age, left);
            left -= again[from + age];
        }
    }

    /**
     * The most hits for each tick that entries of this age can have, if they are kept until some later age.
     *
     * @param count how many entries reach this age
     */
    private float best(int from, int age, float count) {
        float best = 0;
        float hits = 0;
        float ticks = 0;
        for (int until = age; until < AGES; until++) {
            float more = again[from + until];
            ticks += (youngest(until + 1) - youngest(until)) * (count - hits - more / 2);
            hits += more;
            best = ticks > 0 ? Math.max(best, hits / ticks) : best;
        }
        return best;
    }

    // ---- ages

    private static int indexOf(int age) {
        if (age < 2) {
            return age;
        }
        int bits = Integer.SIZE - 1 - Integer.numberOfLeadingZeros(age);
        return Math.min(AGES - 1, 2 * bits + (age >> bits - 1 & 1));
    }

    /** The lowest age with this index. */
    private static int youngest(int index) {
        int bits = index / 2;
        return index < 2 ? index : (2 + index % 2) << bits - 1;
    }
}
