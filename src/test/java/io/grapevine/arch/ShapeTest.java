package io.grapevine.arch;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import com.tngtech.archunit.core.domain.JavaModifier;
import io.grapevine.testkit.Slow;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;

/** Checks names, packages and modifiers of all classes, and that the rules of this package see all classes. */
@Slow
class ShapeTest {

    /** The packages within a package. Each uses only those behind it, so there is no cycle. All other packages are flat. */
    private static final Map<String, List<String>> WITHIN =
            Map.of("cache", List.of("admin", "eventloop", "redis", "strong", "", "admission", "documents", "values", "keys", "threads"),
                    "redis", List.of("", "sentinel", "server", "places", "scripts", "messages", "values", "command"),
                    "node", List.of("increments", "strong", ""),
                    "replication", List.of("", "expiry", "repair", "receive", "eviction", "send", "common"),
                    "store", List.of("redis", "eviction", "order", "", "block"),
                    "app", List.of("warmup", "redis", "audit", "blobs", "source", "strong", "", "meters"),
                    "disk", List.of("strong", ""),
                    "admin", List.of("redis", ""),
                    "strong", List.of("", "leader", "group", "log", "raft", "state", "wire"),
                    "http", List.of("", "strong", "audit", "redis", "source", "blobs", "node", "dialects", "feed", "connection", "fast", "entries", "guard", "exchange", "syntax"));

    private static final Pattern EMPTY_WORD = Pattern.compile(".*(Manager|Helper|Utils?|Impl|Data|Infos?)");

    @Test
    void onlyItsAdaptersUseMicroRaft() {
        assertThat(Classes.PRODUCTION.stream()
                .filter(type -> type.getDirectDependenciesFromSelf().stream().anyMatch(one -> one.getTargetClass().getPackageName().startsWith("io.microraft")))
                .map(JavaClass::getName))
                .isNotEmpty()
                .allMatch(name -> name.matches(".*[.]strong[.](.*[.])?(Stored)?Raft[^.]*"));
    }

    /** A second handler would replace the one that releases the memory of a request. */
    @Test
    void onlyTheExchangeSetsTheCloseHandlerOfAResponse() {
        assertThat(Classes.PRODUCTION.stream()
                .flatMap(type -> type.getMethodCallsFromSelf().stream())
                .filter(call -> call.getTarget().getFullName().contains("HttpServerResponse.closeHandler"))
                .map(call -> call.getOriginOwner().getSimpleName()))
                .containsOnly("HttpExchange");
    }

    @Test
    void theRulesSeeAClassOfEachSourceFile() throws IOException {
        Path root = Path.of("src/main/java");
        try (Stream<Path> files = Files.find(root, Integer.MAX_VALUE, (file, attributes) -> attributes.isRegularFile() && !file.endsWith("package-info.java"))) {
            List<String> names = files.map(file -> root.relativize(file).toString().replace(File.separatorChar, '.').replaceFirst("\\.java$", "")).toList();
            assertThat(names).isNotEmpty().allMatch(Classes.PRODUCTION::contain);
        }
    }

    @Test
    void everyPackageIsNullMarked() throws Exception {
        Set<String> packages = Classes.PRODUCTION.stream().map(JavaClass::getPackageName)
                .collect(Collectors.toCollection(TreeSet::new));
        assertThat(packages).isNotEmpty();
        for (String name : packages) {
            Class.forName(name + ".package-info");
            Package found = getClass().getClassLoader().getDefinedPackage(name);
            assertThat(found).as(name).isNotNull();
            assertThat(found.isAnnotationPresent(NullMarked.class)).as(name + " is @NullMarked").isTrue();
        }
    }

    /** A name that is not here, or an arrow up, is a violation. */
    @Test
    void packagesWithinAPackageUseOnlyThoseBelow() {
        Map<String, Set<String>> found = new TreeMap<>();
        List<String> violations = new ArrayList<>();
        for (JavaClass from : Classes.PRODUCTION) {
            found.computeIfAbsent(Classes.layer(from), same -> new TreeSet<>()).add(within(from));
            for (Dependency dependency : from.getDirectDependenciesFromSelf()) {
                JavaClass to = dependency.getTargetClass().getBaseComponentType();
                if (to.getPackageName().startsWith(Classes.ROOT) && Classes.layer(to).equals(Classes.layer(from)) && place(to) < place(from)
                        && !from.getName().equals(Classes.LIST_OF_PARTS)) {
                    violations.add(dependency.getDescription());
                }
            }
        }
        assertThat(violations).isEmpty();
        found.forEach((layer, names) -> assertThat(names).as(layer).containsExactlyInAnyOrderElementsOf(WITHIN.getOrDefault(layer, List.of(""))));
    }

    /** The package of a class within that of its layer; empty if it is in none. */
    private static String within(JavaClass type) {
        String flat = Classes.packageOfLayer(type);
        return type.getPackageName().equals(flat) ? "" : type.getPackageName().substring(flat.length() + 1);
    }

    private static int place(JavaClass type) {
        return WITHIN.getOrDefault(Classes.layer(type), List.of("")).indexOf(within(type));
    }

    /** Operators filter their logs by these names, so that a class keeps its logger when it moves within its package. */
    @Test
    void loggersDoNotNameThePackagesWithinAPackage() throws Exception {
        List<String> names = new ArrayList<>();
        for (JavaClass type : Classes.PRODUCTION) {
            for (JavaField field : type.getFields()) {
                if (!within(type).isEmpty() && field.getRawType().isEquivalentTo(Logger.class) && field.getModifiers().contains(JavaModifier.STATIC)) {
                    Field logger = field.reflect();
                    logger.setAccessible(true);
                    names.add(((Logger) logger.get(null)).getName());
                }
            }
        }
        assertThat(names).isNotEmpty().allMatch(name -> name.matches("io\\.grapevine\\.[a-z]+\\.[A-Z]\\w+"));
    }

    /** Records compare arrays by reference, and anybody could change their content. */
    @Test
    void noRecordHoldsAnArray() {
        List<String> arrays = Classes.PRODUCTION.stream()
                .filter(JavaClass::isRecord)
                .flatMap(type -> type.getFields().stream())
                .filter(field -> !field.getModifiers().contains(JavaModifier.STATIC) && field.getRawType().isArray())
                .map(Object::toString)
                .toList();
        assertThat(arrays).isEmpty();
    }

    @Test
    void classesAreFinalAbstractOrSealed() {
        List<String> open = Classes.PRODUCTION.stream()
                .filter(type -> !type.isInterface() && !type.isAnonymousClass() && !type.isEnum())
                .filter(type -> !type.getModifiers().contains(JavaModifier.FINAL)
                        && !type.getModifiers().contains(JavaModifier.ABSTRACT))
                .filter(type -> !type.reflect().isSealed())
                .map(JavaClass::getName)
                .filter(name -> !name.endsWith("package-info"))
                .toList();
        assertThat(open).isEmpty();
    }

    /** Programs run calls there that block. Locks would not be renewed meanwhile, and readers would wait for values that are there. */
    @Test
    void nothingRunsOnTheCommonPool() {
        List<JavaMethodCall> calls = Classes.PRODUCTION.stream()
                .flatMap(type -> type.getMethodCallsFromSelf().stream())
                .filter(call -> call.getTargetOwner().isEquivalentTo(CompletableFuture.class) || call.getTargetOwner().isEquivalentTo(CompletionStage.class))
                .filter(call -> call.getName().endsWith("Async") || call.getName().equals("delayedExecutor") || call.getName().equals("defaultExecutor"))
                .toList();
        assertThat(calls).hasSizeGreaterThan(5)
                .allMatch(call -> call.getTarget().getRawParameterTypes().stream().anyMatch(parameter -> parameter.isEquivalentTo(Executor.class)));
    }

    @Test
    void namesHaveNoEmptyWords() {
        assertThat(Classes.PRODUCTION)
                .allSatisfy(type -> assertThat(type.getSimpleName()).doesNotMatch(EMPTY_WORD));
    }
}
