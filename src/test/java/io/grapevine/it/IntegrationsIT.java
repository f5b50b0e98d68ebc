package io.grapevine.it;

import io.grapevine.testkit.Maven;
import io.grapevine.testkit.SecondStage;
import io.grapevine.testkit.Shell;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Builds and tests the projects below {@code integrations} and {@code src/it} against what {@code mvn pre-integration-test -Dall} has installed in
 * {@code target/local-repository}.
 */
@SecondStage
class IntegrationsIT {

    @Test
    void passTheirTests() {
        List<String> command = Maven.command("--no-transfer-progress", "-Dall", "invoker:run");
        // If a test fails, only the whole output says which one.
        command.remove("-q");
        Shell.run(command.toArray(String[]::new));
    }
}
