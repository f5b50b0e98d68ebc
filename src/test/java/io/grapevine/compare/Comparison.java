package io.grapevine.compare;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * A command of {@link Compare}. It prints its results as a table, and writes them to a JSON file with the name of the
 * command.
 */
abstract class Comparison implements Callable<Integer> {

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(names = "--out", defaultValue = "docs/contributing/benchmarks", description = "Directory for JSON and charts.")
    private Path directory = Path.of("docs", "contributing", "benchmarks");

    @Override
    public final Integer call() throws Exception {
        Results results = new Results(directory, resultName());
        ObjectNode document = Results.document();
        measure(document, results);
        results.write(document);
        return 0;
    }

    /** The name of the files with the results. */
    String resultName() {
        return spec.name();
    }

    /** An error in the command line, or in what it names. Prints the text without a stack trace. */
    final ParameterException refusal(String text) {
        return new ParameterException(spec.commandLine(), text);
    }

    final void requirePositive(String option, double value) {
        if (value <= 0) {
            throw refusal(option + " is " + ResultTable.number(value) + "; allowed: a number above 0");
        }
    }

    final void requireAtLeast(String option, int value, int least) {
        if (value < least) {
            throw refusal(option + " is " + value + "; allowed: " + least + " or more");
        }
    }

    static boolean isOnPath(String program) {
        return Stream.of(System.getenv("PATH").split(":"))
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, program)));
    }

    /** Measures, fills the document, and may draw a chart. */
    abstract void measure(ObjectNode document, Results results) throws Exception;
}
