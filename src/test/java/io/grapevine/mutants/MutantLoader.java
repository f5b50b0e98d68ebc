package io.grapevine.mutants;

import io.grapevine.crdt.OrMap;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Loads classes of {@code io.grapevine} a second time, with those of a mutant in place of the originals. So the core,
 * the simulator and its oracle run with the mutant, and the rest of the JVM does not.
 *
 * <p>Packages that cannot know of the mutant are loaded once for all: anew, the JVM would have to compile their methods again, which takes longer than most checks.
 */
final class MutantLoader extends ClassLoader {

    private static final String OURS = "io.grapevine.";
    /** The lowest layers. Each uses only those before it, as {@code LayersTest} ensures. */
    private static final List<String> LAYERS = List.of("base", "store", "crdt", "types", "protocol", "membership", "replication");
    private static final MutantLoader UNCHANGED = new MutantLoader(Map.of(), List.of());
    private static final List<Path> BUILT = List.of(built(OrMap.class), built(MutantLoader.class));

    private final Map<String, byte[]> mutated;
    private final List<String> shared;

    private MutantLoader(Map<String, byte[]> mutated, List<String> shared) {
        super(MutantLoader.class.getClassLoader());
        this.mutated = mutated;
        this.shared = shared;
    }

    /** Loads the built classes. */
    static MutantLoader ofNone() {
        return UNCHANGED;
    }

    /** @param classes those that take the place of built ones, by name */
    static MutantLoader of(Mutant mutant, Map<String, byte[]> classes) {
        int lowest = LAYERS.size();
        for (String each : LAYERS) {
            if (mutant.edits().stream().anyMatch(edit -> edit.file().startsWith(each + "/")) || Nets.layer(mutant.net()).equals(each)) {
                lowest = Math.min(lowest, LAYERS.indexOf(each));
            }
        }
        return new MutantLoader(classes, LAYERS.subList(0, lowest));
    }

    /** The class path for compiling mutants. */
    static String classPath() {
        String given = System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
        return BUILT.get(0) + File.pathSeparator + given;
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        synchronized (getClassLoadingLock(name)) {
            if (!name.startsWith(OURS)) {
                return super.loadClass(name, resolve);
            }
            if (shared.contains(layerOf(name))) {
                return UNCHANGED.loadClass(name, resolve);
            }
            Class<?> loaded = findLoadedClass(name);
            return loaded != null ? loaded : define(name);
        }
    }

    /** The package of a class. The store and replication are each one layer with the packages within them. */
    private static String layerOf(String name) {
        String inPackage = name.substring(OURS.length(), Math.max(OURS.length(), name.lastIndexOf('.')));
        return inPackage.replaceFirst("^(store|replication)[.].*", "$1");
    }

    private Class<?> define(String name) throws ClassNotFoundException {
        byte[] bytes = mutated.containsKey(name) ? mutated.get(name) : read(name);
        return defineClass(name, bytes, 0, bytes.length);
    }

    private static byte[] read(String name) throws ClassNotFoundException {
        String file = name.replace('.', '/') + ".class";
        try {
            for (Path directory : BUILT) {
                if (Files.exists(directory.resolve(file))) {
                    return Files.readAllBytes(directory.resolve(file));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        throw new ClassNotFoundException(name);
    }

    private static Path built(Class<?> type) {
        try {
            return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (URISyntaxException e) {
            throw new AssertionError(e);
        }
    }
}
