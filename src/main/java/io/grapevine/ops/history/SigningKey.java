package io.grapevine.ops.history;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.interfaces.EdECPrivateKey;
import java.security.spec.EdECPrivateKeySpec;
import java.security.spec.NamedParameterSpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;

/** The key with which a node signs the checkpoints of its log. Its text is that of tools for signed notes. */
final class SigningKey {

    private static final String PREFIX = "PRIVATE+KEY+";

    private final PublicKey publicKey;
    private final PrivateKey key;

    private SigningKey(PublicKey publicKey, PrivateKey key) {
        this.publicKey = publicKey;
        this.key = key;
    }

    static SigningKey create(String name) {
        try {
            KeyPair pair = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
            return new SigningKey(PublicKey.of(name, pair.getPublic()), pair.getPrivate());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java runtime since 15 has Ed25519", e);
        }
    }

    /** @throws IllegalArgumentException if this is not the text of the private part of a key */
    static SigningKey parse(String text, PublicKey publicKey) {
        String head = PREFIX + publicKey.name() + '+' + HexFormat.of().formatHex(publicKey.id()) + '+';
        try {
            byte[] typed = text.startsWith(head) ? Base64.getDecoder().decode(text.substring(head.length())) : new byte[0];
            if (typed.length == 1 + PublicKey.KEY_BYTES && typed[0] == PublicKey.ED25519) {
                PrivateKey key = KeyFactory.getInstance("Ed25519")
                        .generatePrivate(new EdECPrivateKeySpec(NamedParameterSpec.ED25519, Arrays.copyOfRange(typed, 1, typed.length)));
                SigningKey signing = new SigningKey(publicKey, key);
                byte[] sample = {1};
                if (signing.text().equals(text) && publicKey.hasSigned(sample, signing.sign(sample))) {
                    return signing;
                }
            }
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException("the private key cannot be used", e);
        }
        throw new IllegalArgumentException("the private key does not belong to the public one");
    }

    PublicKey publicKey() {
        return publicKey;
    }

    String text() {
        byte[] seed = ((EdECPrivateKey) key).getBytes().orElseThrow();
        byte[] typed = ByteBuffer.allocate(1 + PublicKey.KEY_BYTES).put(PublicKey.ED25519).put(seed).array();
        return PREFIX + publicKey.name() + '+' + HexFormat.of().formatHex(publicKey.id()) + '+' + Base64.getEncoder().encodeToString(typed);
    }

    byte[] sign(byte[] text) {
        try {
            Signature signature = Signature.getInstance("Ed25519");
            signature.initSign(key);
            signature.update(text);
            return signature.sign();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the key of the log cannot sign", e);
        }
    }

    /** Signs the state of the log. */
    Checkpoint checkpoint(long size, byte[] root) {
        String text = Checkpoint.text(publicKey.name(), size, root);
        byte[] signature = sign(text.getBytes(StandardCharsets.UTF_8));
        byte[] line = ByteBuffer.allocate(4 + signature.length).put(publicKey.id()).put(signature).array();
        return new Checkpoint(size, root, text + "\n\u2014 " + publicKey.name() + ' ' + Base64.getEncoder().encodeToString(line) + '\n');
    }
}
