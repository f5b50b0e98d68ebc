package io.grapevine.arch;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.List;

/** The classes that the rules of this package check. They are read once. */
final class Classes {

    static final String ROOT = "io.grapevine";

    /** The deterministic packages: time, randomness and bytes are arguments, and the same inputs always give the same result. */
    static final List<String> CORE = List.of("base", "jsonpath", "types", "crdt", "protocol", "membership", "replication", "atomic", "node");

    /** Packages that may use the driver and everything below it, but not each other. */
    static final List<String> SHELL_BESIDE_EACH_OTHER = List.of("http", "redis", "udp", "tcp", "disk", "discovery", "metrics");

    static final JavaClasses PRODUCTION = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages(ROOT);

    private Classes() {}

    /** Returns the first package below {@code io.grapevine} that the class is in. */
    static String layer(JavaClass type) {
        String name = type.getPackageName();
        return name.equals(ROOT) ? "" : name.substring(ROOT.length() + 1).split("\\.")[0];
    }

    static boolean isCore(JavaClass type) {
        return CORE.contains(layer(type));
    }
}
