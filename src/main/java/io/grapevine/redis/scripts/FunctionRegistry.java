package io.grapevine.redis.scripts;

import io.grapevine.base.LogText;
import io.grapevine.cache.SmallHeap;
import io.grapevine.cache.redis.SharedLibraries;
import io.grapevine.driver.LogContext;
import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.scripts.FunctionLibrary.Function;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The functions that this node can call. It follows the {@link SharedLibraries}, and runs the code of a library when it is first needed after a change.
 * All event loops share one sandbox for functions, so that a library exists once in each node. For callers that hold the node's lock.
 *
 * <p>Clients of two nodes can load libraries with the same function at the same time. Both libraries stay, and all nodes call the function of the one
 * whose name sorts first.
 */
public final class FunctionRegistry {

    private static final Logger LOG = LoggerFactory.getLogger("io.grapevine.redis.FunctionRegistry");

    /** For the compiled code and the values of all libraries. */
    private static final long MAX_MEMORY_BYTES = SmallHeap.EXPANDED_BYTES;

    /** What happens to the present libraries when others are installed. */
    enum Policy {
        /** They stay, and none may have the name of a new one. */
        APPEND,
        /** They stay, unless a new one has their name. */
        REPLACE,
        /** They are removed. */
        FLUSH
    }

    private final SharedLibraries shared;
    private final String nodeName;
    /** Made for the first library, because most clients load none. */
    private @Nullable ScriptRunner runner;
    private SortedMap<String, FunctionLibrary> libraries = new TreeMap<>();
    /** By the name in lower case. */
    private final Map<String, Function> functions = new HashMap<>();
    private long version;

    public FunctionRegistry(SharedLibraries shared, String nodeName) {
        this.shared = shared;
        this.nodeName = nodeName;
    }

    // ---- reads

    ScriptRunner runner() {
        if (runner == null) {
            runner = ScriptRunner.forFunctions(nodeName);
        }
        return runner;
    }

    @Nullable Function find(String name) {
        refresh();
        return functions.get(name.toLowerCase(Locale.ROOT));
    }

    /** In the order of their names. */
    Collection<FunctionLibrary> libraries() {
        refresh();
        return libraries.values();
    }

    public int libraryCount() {
        return shared.sources().size();
    }

    public int functionCount() {
        refresh();
        return functions.size();
    }

    // ---- changes

    /** Runs the code of a library, and installs nothing. */
    FunctionLibrary load(byte[] source) throws CommandException {
        if (source.length > shared.maxLibraryBytes()) {
            throw new CommandException("ERR the library has " + source.length + " bytes; allowed: " + shared.maxLibraryBytes()
                    + ", which is 1 MiB or what fits into cache.maxValueBytes");
        }
        return runner().register(FunctionLibrary.parseName(source), source, MAX_MEMORY_BYTES);
    }

    /** Checks that these libraries fit into the heap together. */
    static void checkMemory(Collection<FunctionLibrary> all) throws CommandException {
        long bytes = memoryBytes(all);
        if (bytes > MAX_MEMORY_BYTES) {
            throw new CommandException("ERR the compiled libraries would take " + bytes
                    + " bytes of memory; allowed with this heap: " + MAX_MEMORY_BYTES);
        }
    }

    private static long memoryBytes(Collection<FunctionLibrary> all) {
        return all.stream().mapToLong(FunctionLibrary::memoryBytes).sum();
    }

    /** Checks that so many libraries with so much source code fit. */
    void checkRoom(int count, long bytes) throws CommandException {
        if (count > SharedLibraries.MAX_LIBRARIES || bytes > shared.maxTotalBytes()) {
            throw new CommandException("ERR there would be " + count + " libraries with " + bytes + " bytes; allowed: " + SharedLibraries.MAX_LIBRARIES
                    + " libraries with " + shared.maxTotalBytes() + " bytes, which is 4 MiB or a quarter of cache.maxBytes");
        }
    }

    /** Gives libraries to all nodes. Changes nothing if one of them is refused. */
    void install(List<FunctionLibrary> added, Policy policy) throws CommandException {
        refresh();
        SortedMap<String, FunctionLibrary> next = new TreeMap<>(policy == Policy.FLUSH ? Map.of() : libraries);
        if (policy == Policy.REPLACE) {
            added.forEach(library -> next.remove(library.name()));
        }
        Set<String> taken = new HashSet<>();
        next.values().forEach(library -> library.functions().forEach(function -> taken.add(key(function))));
        for (FunctionLibrary library : added) {
            if (next.putIfAbsent(library.name(), library) != null) {
                throw new CommandException("ERR Library " + library.name() + " already exists");
            }
            for (Function function : library.functions()) {
                if (!taken.add(key(function))) {
                    throw new CommandException("ERR Function " + function.name() + " already exists");
                }
            }
        }
        checkRoom(next.size(), next.values().stream().mapToLong(library -> library.source().length).sum());
        checkMemory(next.values());
        libraries.keySet().stream().filter(name -> !next.containsKey(name)).forEach(shared::remove);
        added.forEach(library -> shared.put(library.name(), library.source()));
        libraries = next;
    }

    boolean has(String library) {
        return shared.sources().containsKey(library);
    }

    void delete(String library) {
        shared.remove(library);
        refresh();
    }

    void flush() {
        List.copyOf(shared.sources().keySet()).forEach(shared::remove);
        refresh();
    }

    // ---- following the shared libraries

    private void refresh() {
        if (version == shared.version()) {
            return;
        }
        SortedMap<String, FunctionLibrary> next = new TreeMap<>();
        shared.sources().forEach((name, source) -> {
            FunctionLibrary known = libraries.get(name);
            // A library without functions may have lacked memory that is free after this change.
            if (known != null && !known.functions().isEmpty() && Arrays.equals(known.source(), source)) {
                next.put(name, known);
            }
        });
        libraries = next;
        functions.clear();
        shared.sources().forEach((name, source) -> next.computeIfAbsent(name, same -> loadShared(name, source)));
        next.values().forEach(library -> library.functions().forEach(function -> functions.putIfAbsent(key(function), function)));
        version = shared.version();
    }

    /** A library that fails here, although another node has accepted it, stays without functions, so that it can be listed, exported and replaced. */
    private FunctionLibrary loadShared(String name, byte[] source) {
        try {
            return runner().register(name, source, Math.max(0, MAX_MEMORY_BYTES - memoryBytes(libraries.values())));
        } catch (CommandException e) {
            LogContext.of(nodeName, () -> LOG.warn("The library {} has no functions on this node, because its code fails: {}", LogText.escape(name),
                    LogText.escape(e.line())));
            return new FunctionLibrary(name, source, List.of(), 0);
        }
    }

    private static String key(Function function) {
        return function.name().toLowerCase(Locale.ROOT);
    }
}
