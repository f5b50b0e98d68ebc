package io.grapevine.mutants;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grapevine.crdt.Dot;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.testkit.Slow;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.support.ReflectionSupport;

/** Tests that each mutant fits the current sources, and affects only the classes of its loader. */
final class MutantTest {

    private static final String VERSION = "crdt/VersionedEntry.java";
    private static final String TEXT = "return dot + \"@\" + timestamp;";

    @Test
    void namesAreUnique() {
        Set<String> names = new HashSet<>();
        assertThat(MutantsLaws.mutants()).allMatch(mutant -> names.add(mutant.name()));
    }

    @Test
    void allMutantsFitTheSources() {
        List<String> unfit = new ArrayList<>();
        for (Mutant mutant : MutantsLaws.mutants()) {
            try {
                assertThat(MutantCompiler.changed(mutant)).isNotEmpty();
            } catch (AssertionError e) {
                unfit.add(e.getMessage());
            }
        }
        assertThat(unfit).isEmpty();
    }

    @Test
    void namedTestsExist() throws ClassNotFoundException {
        for (Mutant mutant : MutantsLaws.mutants()) {
            if (Nets.isTest(mutant.net())) {
                String[] test = mutant.net().split("#");
                assertThat(ReflectionSupport.findMethod(Class.forName("io.grapevine." + test[0]), test[1])).as(mutant.net())
                        .hasValueSatisfying(method -> assertThat(method.isAnnotationPresent(Test.class)).isTrue());
            }
        }
    }

    @Slow
    @Test
    void uncaughtMutantsFitTheSources() {
        CompiledMutants compiled = new CompiledMutants(EquivalentMutants.all().stream().map(EquivalentMutants.Reasoned::mutant).toList());
        for (EquivalentMutants.Reasoned unseen : EquivalentMutants.all()) {
            assertThat(compiled.of(unseen.mutant())).as(unseen.reason()).isNotEmpty();
        }
    }

    @Test
    void rejectsTextThatDoesNotOccurExactlyOnce() {
        assertThatThrownBy(() -> MutantCompiler.compile(Mutant.of("m", "").edit(VERSION, "no such text", "")))
                .hasMessageContaining("'m': not found in crdt/VersionedEntry.java");
        assertThatThrownBy(() -> MutantCompiler.compile(Mutant.of("m", "").edit(VERSION, "timestamp", "")))
                .hasMessageContaining("'m': found twice in crdt/VersionedEntry.java");
    }

    @Slow
    @Test
    void rejectsMutantsThatDoNotCompile() {
        assertThatThrownBy(() -> MutantCompiler.compile(Mutant.of("m", "").edit(VERSION, TEXT, "return 1;")))
                .hasMessageContaining("mutant 'm' does not compile");
    }

    @Slow
    @Test
    void aMutantRunsInItsLoaderOnly() throws ReflectiveOperationException {
        Mutant mutant = Mutant.of("m", "").edit(VERSION, TEXT, "return \"mutated\";");
        Class<?> mutated = MutantLoader.of(mutant, MutantCompiler.compile(mutant)).loadClass(VersionedEntry.class.getName());
        Object version = mutated.getConstructors()[0].newInstance(null, 1L, 1L, new byte[0]);
        assertThat(version).hasToString("mutated").isNotInstanceOf(VersionedEntry.class);
        assertThat(new VersionedEntry(new Dot(new io.grapevine.base.Origin(1, 1), 1), 7, 1, new byte[0]).toString()).endsWith("@7");
    }
}
