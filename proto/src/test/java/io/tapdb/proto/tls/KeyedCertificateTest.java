// SPDX-License-Identifier: Apache-2.0
package io.tapdb.proto.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.testkit.TestCa;
import io.tapdb.testkit.TestCa.Issued;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Provider;
import java.util.List;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.openssl.PKCS8Generator;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.openssl.jcajce.JceOpenSSLPKCS8EncryptorBuilder;
import org.bouncycastle.openssl.jcajce.JcePEMEncryptorBuilder;
import org.bouncycastle.util.io.pem.PemObject;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Goal: PEM files as operators have them are read, and each mistake is named. */
class KeyedCertificateTest {
  private static final String PASSWORD = "password 1";
  private static final Provider LIBRARY = new BouncyCastleProvider();

  @TempDir static Path directory;
  private static TestCa ca;
  private static Issued rsa;
  private static Issued elliptic;

  @BeforeAll
  static void issue() throws IOException {
    ca = TestCa.create(directory, "ca");
    rsa = ca.request("CN=rsa").algorithm("RSA").issue("rsa");
    elliptic = ca.issue("ec", "CN=ec");
  }

  private static String pem(Object... parts) throws IOException {
    StringWriter text = new StringWriter();
    try (JcaPEMWriter writer = new JcaPEMWriter(text)) {
      for (Object part : parts) {
        writer.writeObject(part);
      }
    }
    return text.toString();
  }

  private static Path file(String text) throws IOException {
    return Files.writeString(Files.createTempFile(directory, "key", ".pem"), text);
  }

  private static String encrypted(ASN1ObjectIdentifier cipher) throws Exception {
    var encryptor =
        new JceOpenSSLPKCS8EncryptorBuilder(cipher)
            .setProvider(LIBRARY)
            .setPassword(PASSWORD.toCharArray());
    return pem(new JcaPKCS8Generator(rsa.key(), encryptor.build()), rsa.certificate());
  }

  private static void assertRead(String text, String password, Issued expected) throws IOException {
    KeyedCertificate read = KeyedCertificate.read(file(text), password);
    assertThat(read.certificate()).isEqualTo(expected.certificate());
    assertThat(PrivateKeys.belongsTo(read.key(), expected.certificate())).isTrue();
  }

  @Test
  void readsPkcs8OfEveryAlgorithm() throws IOException {
    Issued edwards = ca.request("CN=ed").algorithm("Ed25519").issue("ed");
    for (Issued each : List.of(rsa, elliptic, edwards)) {
      assertRead(Files.readString(each.file()), null, each);
    }
  }

  @Test
  void readsTheTraditionalFormats() throws IOException {
    String pkcs1 = pem(rsa.key(), rsa.certificate());
    assertThat(pkcs1).contains("BEGIN RSA PRIVATE KEY");
    assertRead(pkcs1, null, rsa);

    PrivateKeyInfo info = PrivateKeyInfo.getInstance(elliptic.key().getEncoded());
    var curve = info.getPrivateKeyAlgorithm().getParameters();
    var key =
        new ECPrivateKey(256, ECPrivateKey.getInstance(info.parsePrivateKey()).getKey(), curve);
    assertRead(
        pem(
            new PemObject("EC PARAMETERS", curve.toASN1Primitive().getEncoded()),
            new PemObject("EC PRIVATE KEY", key.getEncoded()),
            elliptic.certificate()),
        null,
        elliptic);
  }

  @Test
  void readsEncryptedKeysOfBothForms() throws Exception {
    assertRead(encrypted(PKCS8Generator.AES_256_CBC), PASSWORD, rsa);
    assertRead(encrypted(PKCS8Generator.DES3_CBC), PASSWORD, rsa);
    StringWriter text = new StringWriter();
    try (JcaPEMWriter writer = new JcaPEMWriter(text)) {
      writer.writeObject(
          rsa.key(),
          new JcePEMEncryptorBuilder("AES-256-CBC")
              .setProvider(LIBRARY)
              .build("sécret".toCharArray()));
    }
    assertRead(text + pem(rsa.certificate()), "sécret", rsa);
  }

  @Test
  void takesAnyOrderWithCommentsAndWindowsLineEnds() throws IOException {
    String text = "Bag Attributes\n" + pem(ca.certificate(), rsa.key(), rsa.certificate());
    assertThat(KeyedCertificate.read(file(text.replace("\n", "\r\n  ")), "unneeded").chain())
        .containsExactly(rsa.certificate(), ca.certificate());
  }

  @Test
  void namesEachMistakeWithTheFile() throws Exception {
    String encrypted = encrypted(PKCS8Generator.AES_256_CBC);
    assertRefused(file(encrypted), null, "no password was given");
    assertRefused(file(encrypted), "guess", "this password does not decrypt");
    assertRefused(file(pem(rsa.certificate())), null, "has no private key");
    assertRefused(file(pem(rsa.key())), null, "has no certificate");
    assertRefused(file(pem(rsa.key(), elliptic.certificate())), null, "belongs to none");
    assertRefused(
        file(pem(new PemObject("CERTIFICATE", new byte[9]), rsa.key())),
        null,
        "damaged certificate");
    assertRefused(
        file(pem(new PemObject("PRIVATE KEY", new byte[9]), rsa.certificate())),
        null,
        "is damaged");
    assertRefused(directory.resolve("absent.pem"), null, "does not exist");
    assertRefused(directory, null, "cannot be read");
  }

  private static void assertRefused(Path file, String password, String cause) {
    assertThatThrownBy(() -> KeyedCertificate.read(file, password))
        .isInstanceOf(IOException.class)
        .hasMessageStartingWith(file.toString())
        .hasMessageContaining(cause);
  }
}
