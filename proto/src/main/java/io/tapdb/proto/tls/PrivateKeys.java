// SPDX-License-Identifier: Apache-2.0
package io.tapdb.proto.tls;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.List;
import java.util.Map;

/** Reads the private key of a PEM file. The JDK knows only unencrypted PKCS#8. */
final class PrivateKeys {
  private static final String PLAIN = "PRIVATE KEY";

  /** The algorithms of keys that TLS can use, with a signature that each can make. */
  private static final Map<String, String> SIGNATURES =
      Map.of("RSA", "SHA256withRSA", "EC", "SHA256withECDSA", "EdDSA", "EdDSA");

  private PrivateKeys() {}

  static PrivateKey read(Path file, List<Pem.Block> blocks, String password) throws IOException {
    Pem.Block block =
        blocks.stream()
            .filter(each -> each.label().endsWith(PLAIN))
            .findFirst()
            .orElseThrow(
                () ->
                    new IOException(
                        file + " has no private key: put key and certificate in one PEM file"));
    boolean encrypted = block.label().startsWith("ENCRYPTED") || block.body().contains("DEK-Info");
    if (encrypted && password == null) {
      throw new IOException(file + " has an encrypted private key, and no password was given");
    }
    try {
      return parse(block.label().equals(PLAIN) ? block.bytes() : KeyFormats.pkcs8(block, password));
    } catch (IOException | GeneralSecurityException | RuntimeException unreadable) {
      throw new IOException(
          file
              + (encrypted
                  ? " has a private key that this password does not decrypt"
                  : " has a private key that is damaged, or is none of RSA, EC and EdDSA"),
          unreadable);
    } catch (NoClassDefFoundError withoutLibrary) {
      throw new IOException(
          file
              + " has a private key that is not in unencrypted PKCS#8 format: add the library"
              + " org.bouncycastle:bcpkix-jdk18on, or convert the key with openssl pkey",
          withoutLibrary);
    }
  }

  private static PrivateKey parse(byte[] pkcs8) throws GeneralSecurityException {
    for (String algorithm : SIGNATURES.keySet()) {
      try {
        return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
      } catch (InvalidKeySpecException other) {
        // it may be of the next algorithm
      }
    }
    throw new InvalidKeySpecException("no algorithm takes the key");
  }

  /** Whether the certificate verifies what the key signs. */
  static boolean belongsTo(PrivateKey key, X509Certificate certificate) {
    try {
      Signature signature = Signature.getInstance(SIGNATURES.get(key.getAlgorithm()));
      signature.initSign(key);
      signature.update(certificate.getSignature());
      byte[] signed = signature.sign();
      signature.initVerify(certificate.getPublicKey());
      signature.update(certificate.getSignature());
      return signature.verify(signed);
    } catch (GeneralSecurityException otherKind) {
      return false;
    }
  }
}
