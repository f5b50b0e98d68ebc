package io.grapevine.types;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A filter that says whether an element was added, and is sometimes wrong about one that was not. Several nodes can add to it at the same time.
 *
 * <p>Clients know it as a Bloom filter. But if two nodes fill the bits of a Bloom filter for 1 % of errors apart, the bits of both have 16 %. So this one keeps a few
 * bits of each element's hash, in buckets that are fields: 16 bits for 1 %, where Bloom needs 10. Merged, both nodes' elements are there, one that both have added
 * counts once, and the errors only add up. Sixteen nodes can fill a layer apart before there are more than promised.
 *
 * <p>Past its capacity, a filter adds to the next layer, which is larger. What two nodes have added to their next layers is in the same one after a merge. If two nodes
 * reserve a filter at the same time, the later settings count from then on, and what was added by others stays.
 */
public final class BloomValue extends TypedValue {

    public static final BloomValue EMPTY = new BloomValue(Fields.NONE);

    /** The field with the settings. All others are buckets. */
    private static final byte[] SETTINGS = {};

    /** Null until somebody asks; changes keep it up to date from then on. Two threads may both compute it, with the same result. */
    private @Nullable Layers layers;

    private record Layers(List<Layer> all) {}

    /** @param elements how many it has */
    private record Layer(BloomLayer shape, long elements) {}

    BloomValue(Fields fields) {
        super(fields);
    }

    @Override
    public Type type() {
        return Type.BLOOM;
    }

    /** Creates an empty filter. */
    public BloomValue reserve(Write write, BloomSettings settings) {
        return new BloomValue(fields().set(write, SETTINGS, settings.encode()));
    }

    public BloomSettings settings() {
        Cell content = fields().content(SETTINGS);
        BloomSettings settings = content == null ? null : BloomSettings.read(content.text());
        return settings == null ? BloomSettings.DEFAULT : settings;
    }

    /** Whether the element was added; in rare cases also if it was not. */
    public boolean contains(byte[] element) {
        BloomHash hash = BloomHash.of(element);
        for (Layer layer : layers().all) {
            int bits = layer.shape.hashBits();
            Field bucket = fields().find(layer.shape.bucket(hash));
            for (Cell cell : bucket == null ? List.<Cell>of() : bucket.cells()) {
                byte[] packed = cell.text();
                if (packed != null && PackedHashes.contains(packed, bits, hash.kept(bits))) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Adds an element, even if the filter {@linkplain #isFull is full}. Returns the same object if it {@linkplain #contains seems to be there}. */
    public BloomValue add(Write write, byte[] element) {
        if (contains(element)) {
            return this;
        }
        BloomSettings settings = settings();
        int number = 0;
        while (settings.expansion() > 0 && elements(BloomLayer.of(settings, number)) >= settings.capacity(number)) {
            number++;
        }
        BloomLayer layer = BloomLayer.of(settings, number);
        BloomLayer shape = layer.stage(elements(layer));
        BloomHash hash = BloomHash.of(element);
        byte[] name = shape.bucket(hash);
        Field bucket = fields().find(name);
        long[] hashes = PackedHashes.with(PackedHashes.of(bucket, shape.hashBits()), hash.kept(shape.hashBits()));
        BloomValue result = new BloomValue(fields().set(write, name, PackedHashes.pack(hashes, shape.hashBits())));
        List<Layer> all = new ArrayList<>(layers().all);
        count(all, shape, 1);
        result.layers = new Layers(List.copyOf(all));
        return result;
    }

    /** Sets buckets by their names. */
    BloomValue withAll(Write write, List<byte[]> names, List<byte[]> hashes) {
        return new BloomValue(fields().setAll(write, names, hashes));
    }

    /** Whether it takes no more elements, because it must not grow. */
    public boolean isFull() {
        BloomSettings settings = settings();
        return settings.expansion() == 0 && elements() >= settings.capacity();
    }

    /** How many elements were added that did not seem to be there. */
    public long elements() {
        return layers().all.stream().mapToLong(Layer::elements).sum();
    }

    /** The number of layers. */
    public int layerCount() {
        List<BloomLayer> different = new ArrayList<>();
        for (Layer layer : layers().all) {
            if (different.stream().noneMatch(layer.shape::isSameLayer)) {
                different.add(layer.shape);
            }
        }
        return Math.max(1, different.size());
    }

    /** About how much memory it takes: the same whether it has default settings or was reserved with them. */
    public long sizeBytes() {
        Field settings = fields().find(SETTINGS);
        return BloomSettings.BYTES + weightBytes() - (settings == null ? 0 : settings.weightBytes());
    }

    /** For how many elements its layers are. */
    public long capacity() {
        BloomSettings settings = settings();
        long sum = 0;
        for (int i = 0; i < layerCount(); i++) {
            sum += settings.capacity(i);
        }
        return sum;
    }

    /** What it is for and how many elements it has, as JSON. */
    public String summary() {
        BloomSettings settings = settings();
        return "{\"errorRate\":" + settings.errorRate() + ",\"capacity\":" + settings.capacity() + ",\"expansion\":" + settings.expansion()
                + ",\"elements\":" + elements() + "}";
    }

    private long elements(BloomLayer shape) {
        return layers().all.stream().filter(layer -> layer.shape.isSameLayer(shape)).mapToLong(Layer::elements).sum();
    }

    @Override
    public BloomValue copy(Write write) {
        List<byte[]> names = new ArrayList<>(fields().size());
        List<byte[]> texts = new ArrayList<>(fields().size());
        fields().visit(0, fields().size(), field -> {
            BloomLayer shape = BloomLayer.read(field.name());
            names.add(field.name());
            texts.add(shape == null ? settings().encode() : PackedHashes.pack(PackedHashes.of(field, shape.hashBits()), shape.hashBits()));
        });
        return new BloomValue(Fields.NONE.setAll(write, names, texts));
    }

    @Override
    public void prepare() {
        super.prepare();
        layers();
    }

    // ---- how many elements each layer has

    @Override
    BloomValue with(Fields changed) {
        BloomValue result = new BloomValue(changed);
        Layers known = layers;
        if (known != null) {
            List<Layer> all = new ArrayList<>(known.all);
            Tree.visitDifference(fields().tree(), changed.tree(), (before, after) -> {
                count(all, before, -1);
                count(all, after, 1);
                return true;
            });
            result.layers = new Layers(List.copyOf(all));
        }
        return result;
    }

    private Layers layers() {
        Layers known = layers;
        if (known == null) {
            List<Layer> all = new ArrayList<>();
            fields().visit(0, fields().size(), field -> count(all, field, 1));
            known = new Layers(List.copyOf(all));
            layers = known;
        }
        return known;
    }

    /** @param times 1 to add the elements of a field, -1 to subtract them */
    private static void count(List<Layer> all, @Nullable Field field, int times) {
        BloomLayer shape = field == null ? null : BloomLayer.read(field.name());
        if (field != null && shape != null) {
            byte[] only = field.hasOneCell() ? field.newest().text() : null;
            int elements = only == null ? PackedHashes.of(field, shape.hashBits()).length : PackedHashes.count(only, shape.hashBits());
            count(all, shape, times * elements);
        }
    }

    private static void count(List<Layer> all, BloomLayer shape, int more) {
        int at = 0;
        while (at < all.size() && !all.get(at).shape.equals(shape)) {
            at++;
        }
        long before = at < all.size() ? all.remove(at).elements : 0;
        if (before + more > 0) {
            all.add(at, new Layer(shape, before + more));
        }
    }

    // ---- for the reader

    /** Takes the hash as which a filter is encoded. */
    static BloomValue of(TypedValue decoded) throws InvalidValueException {
        Fields fields = decoded.fields();
        if (decoded.type() != Type.HASH || !fields.allMatch(0, fields.size(), BloomValue::isOfFilter)) {
            throw new InvalidValueException("not a filter");
        }
        return new BloomValue(fields);
    }

    private static boolean isOfFilter(Field field) {
        BloomLayer shape = BloomLayer.read(field.name());
        for (Cell cell : field.cells()) {
            byte[] text = cell.text();
            if (cell.sum() != null || text == null || (shape == null ? field.name().length > 0 || BloomSettings.read(text) == null : !PackedHashes.isValid(text, shape.hashBits()))) {
                return false;
            }
        }
        return true;
    }
}
