package io.grapevine.it;

import io.grapevine.testkit.Jvms;
import io.grapevine.testkit.Maven;
import io.grapevine.testkit.Required;
import io.grapevine.testkit.SecondStage;
import io.grapevine.testkit.Shell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.junit.jupiter.api.Test;

/** Builds Grapevine with every JDK of this machine. Libraries may bring other ones, and compilers have other warnings. */
@SecondStage
class OtherJdksIT {

    @Test
    void buildGrapevine() throws Exception {
        SortedMap<Integer, Path> jdks = Jvms.byMajor();
        jdks.remove(Runtime.version().feature());
        jdks.values().removeIf(java -> !Files.exists(java.resolveSibling("javac")));
        Required.orSkip("the build with other JDKs", "grapevine.jvms.required",
                jdks.isEmpty() ? Optional.of("there is none in " + Jvms.INSTALLED + " or JAVA_HOME*") : Optional.empty());
        for (Path java : jdks.values()) {
            // The quick compiler suits a short life.
            List<String> command = new ArrayList<>(List.of("env", "JAVA_HOME=" + java.resolve("../..").normalize(),
                    "MAVEN_OPTS=-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xms512m"));
            command.addAll(Maven.command("compile", "-Doutput.directory=target/other-jdk"));
            Shell.run(command.toArray(String[]::new));
        }
    }
}
