// SPDX-License-Identifier: Apache-2.0
package io.tapdb.proto.tls;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.openssl.PEMEncryptedKeyPair;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.bc.BcPEMDecryptorProvider;
import org.bouncycastle.pkcs.PKCS8EncryptedPrivateKeyInfo;
import org.bouncycastle.pkcs.PKCSException;
import org.bouncycastle.pkcs.jcajce.JcePKCSPBEInputDecryptorProviderBuilder;

/** Converts the other formats of private keys to PKCS#8. Only this class loads Bouncy Castle. */
final class KeyFormats {
  private KeyFormats() {}

  /**
   * OpenSSL derives the key from the UTF-8 of a password. The library does so for some ciphers, and
   * takes the low byte of each character for the others.
   */
  static byte[] pkcs8(Pem.Block block, String password) throws IOException {
    try {
      return convert(block, password);
    } catch (IOException failed) {
      if (password == null || password.chars().allMatch(letter -> letter <= Byte.MAX_VALUE)) {
        throw failed;
      }
      byte[] utf8 = password.getBytes(StandardCharsets.UTF_8);
      return convert(block, new String(utf8, StandardCharsets.ISO_8859_1));
    }
  }

  private static byte[] convert(Pem.Block block, String password) throws IOException {
    try (PEMParser parser = new PEMParser(new StringReader(block.text()))) {
      PrivateKeyInfo key =
          switch (Objects.requireNonNullElse(parser.readObject(), "nothing")) {
            case PEMKeyPair plain -> plain.getPrivateKeyInfo();
            case PEMEncryptedKeyPair encrypted ->
                encrypted
                    .decryptKeyPair(new BcPEMDecryptorProvider(password.toCharArray()))
                    .getPrivateKeyInfo();
            case PKCS8EncryptedPrivateKeyInfo encrypted -> decrypt(encrypted, password);
            default -> throw new IOException("unknown format " + block.label());
          };
      return key.getEncoded();
    }
  }

  private static PrivateKeyInfo decrypt(PKCS8EncryptedPrivateKeyInfo encrypted, String password)
      throws IOException {
    try {
      return encrypted.decryptPrivateKeyInfo(
          new JcePKCSPBEInputDecryptorProviderBuilder()
              .setProvider(new BouncyCastleProvider())
              .build(password.toCharArray()));
    } catch (PKCSException wrongPassword) {
      throw new IOException(wrongPassword);
    }
  }
}
