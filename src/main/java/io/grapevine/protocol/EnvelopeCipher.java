package io.grapevine.protocol;

import io.grapevine.base.ClusterKey;
import io.grapevine.base.Origin;
import io.grapevine.protocol.MalformedDatagramException.Reason;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.List;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encrypts and authenticates envelopes: AES-128-GCM, with a key for each sender and a number that counts its envelopes.
 * Origins are never used again, so no key meets the same number twice.
 *
 * <p>Not thread-safe: it reuses its ciphers and buffers.
 *
 * <h2>Decision 26: gossip is encrypted with a key for each sender</h2>
 * <ul>
 * <li><b>A nonce must never repeat under one key</b>, or GCM gives away the plain text and the means to forge. A sender's key comes from the secret
 *     and its origin (docs/CONCEPTS.md), which is drawn anew at each start. So a counter is enough, and nothing has to be kept on a disk. With
 *     random nonces under one shared key, NIST SP 800-38D allows 2^32 messages: a day for a cluster that sends 50,000 a second.
 * <li><b>Deriving a key is one block of AES</b>, so receivers need not keep the keys of all members.
 * <li><b>Frames, too.</b> TLS for the streams would need certificates on each node beside the secret. DTLS needs handshakes and state for each pair,
 *     and the JDK has it for blocking use only.
 * <li><b>Nodes without encryption</b> get plain text, authenticated by SipHash. An authenticated sign says that the sender could read more, so
 *     nobody on the network can make two new nodes talk in plain text. A switch would have to be turned on after an upgrade, and off before a way
 *     back.
 * </ul>
 *
 * <p><b>The salt.</b> Key hashes and digests must not change with the secret. Otherwise equal nodes would look different while they restart one by
 * one, and keys would get other eviction owners (docs/CONCEPTS.md).
 *
 * <p><b>What cannot be read is answered.</b> A node with another secret or cluster name would hear nothing and go on alone: ready, and without the
 * entries of the others. So it is told, by a {@link Rejection} that cannot be authenticated. That is worth little to attackers: it is
 * shorter than the question, limited in number, and believed only from the address of a seed by a node that would be ready without it
 * (docs/CONCEPTS.md). It also says whether there are entries to lose.
 *
 * <p>Another cluster's entries are no reason to wait, because two clusters may share a network and seeds on purpose. A node that was given a wrong
 * {@code cluster} looks the same, but for its name, so only its former cluster tells it.
 *
 * <h3>Cost</h3>
 *
 * <ul>
 * <li>There is no forward secrecy: who learns the secret later can read recorded traffic.
 * <li>Addresses, sizes, times and the origin of the sender stay visible, and what a node that starts says of itself.
 * <li>A virtual machine that is copied while it runs uses the same nonces as its copy, until one of them fences itself (docs/CONCEPTS.md). Change
 *     the secret after such an accident.
 * </ul>
 *
 * <h2>The keys</h2>
 *
 * <p>A <b>derived</b> key is the first 16 bytes of SHA-256 over a purpose, a zero byte and a secret, in UTF-8. The secret is {@code gossip.secret},
 * or the cluster's name if there is none. Of several ({@code gossip.secrets}), a node writes with the first one and reads with each.
 *
 * <ul>
 * <li>ring key: derived, for the purpose {@code seal 3 } and the cluster's name
 * <li>sender's key: the 16 bytes of its origin, encrypted by AES-128 with the ring key as one block
 * <li>nonce: 12 bytes: four zeros, then the bytes from offset 22 to 29
 * <li>encrypted and authenticated: all from offset 30 on. What is before is known, or part of key or nonce
 * <li>which secret: the first byte of the key derived for {@code seal 3 tag } and the cluster's name. Where it fits none of a node's secrets, the
 *     node does not try to decrypt
 * <li>MAC of version 2: key derived for {@code mac}; k0 is the first 8 bytes taken as a big-endian number, k1 the second 8
 * <li>digests and key hashes: key derived for {@code digest} from {@code gossip.salt}, where that is set
 * </ul>
 *
 * <p>No nonce is ever used twice with a key: numbers only grow, and a restarted node has a new origin.
 */
final class EnvelopeCipher {

    /** One byte that tells the key, and seven that count. */
    static final int NUMBER_BYTES = 8;
    static final int TAG_BYTES = 16;

    private static final int NUMBER = EnvelopeHeader.BYTES + Origin.BYTES;
    /** What is before is sent in plain text. All of it goes into key and nonce. */
    private static final int ENCRYPTED = NUMBER + NUMBER_BYTES;
    private static final int NONCE_BYTES = 12;
    /** How many senders' keys are kept for each secret. The others are derived again, which takes one block of AES. */
    private static final int KEPT = 64;
    private static final String AES_GCM = "AES/GCM/NoPadding";

    private final RingKey[] ring;
    private final Cipher sealing;
    private final byte[] nonce = new byte[NONCE_BYTES];
    private long count;

    EnvelopeCipher(String cluster, List<ClusterKey> keys) {
        try {
            ring = new RingKey[keys.size()];
            for (int i = 0; i < ring.length; i++) {
                ring[i] = new RingKey(cluster, keys.get(i));
            }
            sealing = Cipher.getInstance(AES_GCM);
        } catch (GeneralSecurityException e) {
            throw new AssertionError("every Java has AES", e);
        }
    }

    /** A secret, from which each sender's key is derived: the AES encryption of its origin. */
    private static final class RingKey {
        /** Tells receivers which secret to open with, so that they need not try them all. */
        final byte tag;
        private final Cipher derivation;
        private final byte[] derived = new byte[Origin.BYTES];
        private final byte[][] origins = new byte[KEPT][];
        private final SecretKeySpec[] keys = new SecretKeySpec[KEPT];
        private final Cipher[] openers = new Cipher[KEPT];

        RingKey(String cluster, ClusterKey key) throws GeneralSecurityException {
            tag = key.deriveBytes("seal 3 tag " + cluster)[0];
            derivation = Cipher.getInstance("AES/ECB/NoPadding");
            derivation.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(key.deriveBytes("seal 3 " + cluster), "AES"));
        }

        /** The key of the envelope's sender. */
        SecretKeySpec of(byte[] envelope) throws GeneralSecurityException {
            int place = place(envelope);
            byte[] kept = origins[place];
            if (kept == null || !Arrays.equals(kept, 0, Origin.BYTES, envelope, EnvelopeHeader.BYTES, NUMBER)) {
                derivation.doFinal(envelope, EnvelopeHeader.BYTES, Origin.BYTES, derived, 0);
                keys[place] = new SecretKeySpec(derived, "AES");
                origins[place] = Arrays.copyOfRange(envelope, EnvelopeHeader.BYTES, NUMBER);
            }
            return keys[place];
        }

        /** A cipher for the envelope's sender. A cipher that all senders shared would expand its AES key again whenever the sender changes. */
        Cipher opener(byte[] envelope) throws GeneralSecurityException {
            int place = place(envelope);
            if (openers[place] == null) {
                openers[place] = Cipher.getInstance(AES_GCM);
            }
            return openers[place];
        }

        private static int place(byte[] envelope) {
            return envelope[NUMBER - 1] & KEPT - 1;
        }
    }

    /** The number for the next envelope. Each is used once. */
    long nextNumber() {
        return ++count;
    }

    /** Numbers and encrypts the first {@code length} bytes in place, and adds the tag. */
    void seal(byte[] envelope, int length, long number) {
        envelope[NUMBER] = ring[0].tag;
        for (int i = 1; i < NUMBER_BYTES; i++) {
            envelope[NUMBER + i] = (byte) (number >>> 8 * (NUMBER_BYTES - 1 - i));
        }
        try {
            sealing.init(Cipher.ENCRYPT_MODE, ring[0].of(envelope), nonce(envelope));
            sealing.doFinal(envelope, ENCRYPTED, length - ENCRYPTED, envelope, ENCRYPTED);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("an envelope of " + length + " bytes cannot be encrypted", e);
        }
    }

    /** Decrypts an envelope into another array, at the same places. */
    void open(byte[] envelope, int length, byte[] opened) throws MalformedDatagramException {
        for (RingKey key : ring) {
            if (key.tag == envelope[NUMBER] && opens(key, envelope, length, opened)) {
                System.arraycopy(envelope, 0, opened, 0, ENCRYPTED);
                return;
            }
        }
        throw new MalformedDatagramException(Reason.FORGED, "sealed with another secret, or damaged");
    }

    private boolean opens(RingKey key, byte[] envelope, int length, byte[] opened) {
        try {
            Cipher opening = key.opener(envelope);
            opening.init(Cipher.DECRYPT_MODE, key.of(envelope), nonce(envelope));
            opening.doFinal(envelope, ENCRYPTED, length - ENCRYPTED, opened, ENCRYPTED);
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    private GCMParameterSpec nonce(byte[] envelope) {
        System.arraycopy(envelope, NUMBER, nonce, NONCE_BYTES - NUMBER_BYTES, NUMBER_BYTES);
        return new GCMParameterSpec(8 * TAG_BYTES, nonce);
    }
}
