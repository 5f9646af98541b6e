// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.cluster;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * A new CA, and its one certificate for members on this machine, in PEM.
 *
 * <p>The key of the CA is not kept. So a browser that trusts the CA cannot be shown a forged
 * certificate for any other host. Both certificates have the key usages and key identifiers that
 * the strict checks of Python and OpenSSL demand.
 */
final class Certificates {
  /** The longest time that macOS accepts for the certificate of a server. */
  static final Duration VALID = Duration.ofDays(825);

  /** Lets the clock be set back a little. */
  private static final Duration BACKDATED = Duration.ofDays(1);

  private static final int SERIAL_BITS = 127;
  private static final SecureRandom RANDOM = new SecureRandom();

  private final KeyPair authorityKeys;
  private final KeyPair memberKeys;
  private final X500Name authority;
  private final Instant begin;

  Certificates(Instant now) throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(new ECGenParameterSpec("secp256r1"));
    authorityKeys = generator.generateKeyPair();
    memberKeys = generator.generateKeyPair();
    // trust stores look CAs up by name, and may hold those of several sets
    authority = new X500Name("O=TapDB,CN=Local CA " + Integer.toHexString(RANDOM.nextInt()));
    begin = now.minus(BACKDATED);
  }

  /** The certificate of the CA. */
  String authority() throws GeneralSecurityException, IOException {
    return signed(
        builder(authority, authorityKeys.getPublic())
            .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
            .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign)));
  }

  /** The key of the members and their certificate, which they also show to each other. */
  String member() throws GeneralSecurityException, IOException {
    GeneralName[] hosts = {
      new GeneralName(GeneralName.dNSName, "localhost"),
      new GeneralName(GeneralName.iPAddress, Layout.ADDRESS)
    };
    KeyPurposeId[] purposes = {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth};
    X509v3CertificateBuilder member =
        builder(new X500Name("O=TapDB,OU=" + Layout.SET + ",CN=localhost"), memberKeys.getPublic())
            .addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
            .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
            .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes))
            .addExtension(Extension.subjectAlternativeName, false, new GeneralNames(hosts));
    return pem("PRIVATE KEY", memberKeys.getPrivate().getEncoded()) + signed(member);
  }

  private X509v3CertificateBuilder builder(X500Name subject, PublicKey key)
      throws GeneralSecurityException, IOException {
    JcaX509ExtensionUtils identifiers = new JcaX509ExtensionUtils();
    return new JcaX509v3CertificateBuilder(
            authority,
            new BigInteger(SERIAL_BITS, RANDOM).add(BigInteger.ONE),
            Date.from(begin),
            Date.from(begin.plus(VALID)),
            subject,
            key)
        .addExtension(
            Extension.subjectKeyIdentifier, false, identifiers.createSubjectKeyIdentifier(key))
        .addExtension(
            Extension.authorityKeyIdentifier,
            false,
            identifiers.createAuthorityKeyIdentifier(authorityKeys.getPublic()));
  }

  private String signed(X509v3CertificateBuilder certificate)
      throws GeneralSecurityException, IOException {
    try {
      JcaContentSignerBuilder signer = new JcaContentSignerBuilder("SHA256withECDSA");
      return pem(
          "CERTIFICATE", certificate.build(signer.build(authorityKeys.getPrivate())).getEncoded());
    } catch (OperatorCreationException unsupported) {
      throw new GeneralSecurityException(unsupported);
    }
  }

  private static String pem(String label, byte[] content) {
    String lines = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content);
    return "-----BEGIN " + label + "-----\n" + lines + "\n-----END " + label + "-----\n";
  }
}
