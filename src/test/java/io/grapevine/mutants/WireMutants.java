package io.grapevine.mutants;

import java.util.List;

/** Mutants of encryption and protocol versions (docs/contributing/PROTOCOL.md). */
final class WireMutants {

    private static final String CIPHER = "protocol/EnvelopeCipher.java";
    private static final String PACKER = "node/DatagramPacker.java";

    private WireMutants() {}

    static List<Mutant> all() {
        return List.of(
                Mutant.ofTest("numbers begin again under the same key", "protocol.EnvelopeCipherTest", "noNumberIsUsedTwice")
                        .edit(CIPHER, "return ++count;", "return count = count % 65_536 + 1;"),
                Mutant.ofTest("the last secret seals", "protocol.EnvelopeCipherTest", "theFirstSecretSealsAndAllOpen")
                        .edit(CIPHER, "envelope[NUMBER] = ring[0].tag;", "envelope[NUMBER] = ring[ring.length - 1].tag;")
                        .edit(CIPHER, "Cipher.ENCRYPT_MODE, ring[0].of", "Cipher.ENCRYPT_MODE, ring[ring.length - 1].of"),
                Mutant.ofTest("clusters with the same secret have the same keys", "protocol.EnvelopeCipherTest", "theClusterIsPartOfTheKey")
                        .edit(CIPHER, "\"seal 3 tag \" + cluster", "\"seal 3 tag \"")
                        .edit(CIPHER, "\"seal 3 \" + cluster", "\"seal 3 \""),
                Mutant.ofTest("digests depend on the secret that seals", "node.SecretsScenario", "aSecretIsReplacedWhileClientsWrite")
                        .edit("node/NodeParts.java", "KeyedHash.derive(settings.keyring().salt(), \"digest\")",
                                "KeyedHash.derive(settings.keyring().keys().get(0), \"digest\")"),
                Mutant.ofTest("a wrong salt is not noticed", "node.SecretsScenario", "aStartingNodeWithAnotherSaltIsRefused")
                        .edit("node/MessageRouter.java", "if (gossip.digestTag() == 0 || ", "if (gossip.digestTag() != 0 || "),
                Mutant.ofTest("a message of an unknown kind is refused", "protocol.DecoderTest", "skipsKindsThatHaveTheirLength")
                        .edit("protocol/MessageKind.java", "(code < FIRST_WITH_LENGTH || ", "(code > 0 || "),
                Mutant.ofTest("labels are taken from a node that does not know them", "node.VersionsTest",
                                "traitsAreNotLostThroughPlainText")
                        .edit("membership/RecordMerger.java", "withKnownTraits(held.record(), record)", "record"),
                Mutant.ofTest("members of unknown release get entries in plain text", "node.VersionsTest",
                                "entriesForAMemberThatWasNeverHeardAreEncrypted")
                        .edit(PACKER, "return message instanceof MembershipMessage || message instanceof Gossip;", "return message != null;"),
                Mutant.ofTest("a datagram in plain text does not tell that the newest version is read", "node.VersionsTest",
                                "anUnknownNodeSeesNoEntriesAndNoOtherMembers")
                        .edit("protocol/DatagramBuilder.java", "if (version == EnvelopeHeader.PLAIN) {", "if (version < 0) {"));
    }
}
