package io.grapevine.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * Marks a unit test that takes seconds and has no shorter {@linkplain TestSize form}, for instance because it waits for real timeouts or starts other
 * programs. {@code mvn verify} leaves it out. It runs with {@code -Dall}, as in CI, and when {@code -Dtest} names its class.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Tag("slow")
public @interface Slow {}
