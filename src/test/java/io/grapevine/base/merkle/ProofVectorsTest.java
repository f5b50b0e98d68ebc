package io.grapevine.base.merkle;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.grapevine.testkit.Required;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks proofs, good and broken ones, with which implementations of transparency logs test each other. They are not a part of this project:
 * {@code -Dgrapevine.merkle.vectors} names the folder {@code testdata} of github.com/transparency-dev/merkle.
 */
final class ProofVectorsTest {

    private static final Path VECTORS = Path.of(System.getProperty("grapevine.merkle.vectors", "merkle-vectors")).resolve("inclusion");

    @Test
    void acceptsEachGoodProofAndNoOther() throws IOException {
        Required.orSkip("public proof vectors", "grapevine.merkle.required", Files.isDirectory(VECTORS) ? Optional.empty()
                : Optional.of("there is no " + VECTORS + "; -Dgrapevine.merkle.vectors names the folder 'testdata' of transparency-dev/merkle"));
        List<Path> files;
        try (Stream<Path> all = Files.walk(VECTORS)) {
            files = all.filter(file -> file.toString().endsWith(".json")).toList();
        }
        int good = 0;
        for (Path file : files) {
            JsonNode vector = new JsonMapper().readTree(file.toFile());
            List<byte[]> proof = new ArrayList<>();
            for (JsonNode hash : vector.path("proof")) {
                proof.add(hash.binaryValue());
            }
            boolean isGood = !vector.path("wantErr").asBoolean();
            good += isGood ? 1 : 0;
            assertThat(HashTree.isProven(vector.path("leafIdx").asLong(), vector.path("treeSize").asLong(), bytes(vector, "leafHash"), proof, bytes(vector, "root"),
                    new TreeHasher())).as(file.toString()).isEqualTo(isGood);
        }
        assertThat(good).isBetween(1, files.size() - 1);
    }

    private static byte[] bytes(JsonNode vector, String field) throws IOException {
        return vector.path(field).isNull() ? new byte[0] : vector.path(field).binaryValue();
    }
}
