package io.grapevine.arch;

import io.grapevine.testkit.Slow;
import org.junit.jupiter.api.Nested;

/**
 * Runs the tests of this package in one JVM, which imports {@link Classes#PRODUCTION} once. Maven would spread them over its JVMs, and each would spend seconds
 * on the import. So {@code pom.xml} excludes the classes that are extended here; {@code -Dtest} still runs each alone.
 */
@Slow
final class ArchitectureTest {

    @Nested
    final class Admissions extends AdmissionWallTest {}

    @Nested
    final class CoreWall extends CoreWallTest {}

    @Nested
    final class Gates extends GateTest {}

    @Nested
    final class Layers extends LayersTest {}

    @Nested
    final class Shape extends ShapeTest {}
}
