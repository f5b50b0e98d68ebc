package io.grapevine.ops.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MachineCheckTest {

    /** Each letter is a node, and each word is a machine. */
    @ParameterizedTest
    @CsvSource(textBlock = """
            # machines, members, voters, reported
            a b c,      3,       abc,    ''
            abc,        3,       abc,    ''
            ab c,       3,       abc,    ab
            ab c,       3,       '',     ab
            ab c,       5,       '',     ''
            ab c d,     4,       acd,    ''
            ab cd e,    5,       abc,    ab
            abc d e,    5,       ade,    abc
            a b c,      3,       a,      ''
            """)
    void reportsAMajorityOnOneOfSeveralMachines(String machines, int memberCount, String voters, String reported) {
        Map<String, List<String>> nodes = new TreeMap<>();
        List.of(machines.split(" ")).forEach(machine -> nodes.put(machine, letters(machine)));
        List<Finding> findings = new ArrayList<>();
        MachineCheck.examine(nodes, memberCount, voters.isEmpty() ? null : letters(voters), findings);
        assertThat(findings).flatMap(Finding::nodes).isEqualTo(letters(reported));
    }

    private static List<String> letters(String word) {
        return word.chars().mapToObj(Character::toString).toList();
    }
}
