// SPDX-License-Identifier: Apache-2.0
package io.tapdb.testkit;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.CRLReason;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v2CRLBuilder;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * A certificate authority for tests, with its PEM files in a directory. All keys are made at run
 * time. It needs Bouncy Castle on the class path.
 */
public final class TestCa {
  private static final Duration VALID = Duration.ofDays(365);
  private static final AtomicLong SERIALS = new AtomicLong(1000);

  private final Path directory;
  private final String name;
  private final X500Name subject;
  private final KeyPair keys;
  private final X509Certificate certificate;

  private TestCa(Path directory, String name) throws IOException {
    this.directory = Files.createDirectories(directory);
    this.name = name;
    this.subject = parse("CN=" + name + ",O=Test authorities");
    this.keys = newKeys("EC");
    int usage = KeyUsage.keyCertSign | KeyUsage.cRLSign;
    this.certificate =
        sign(
            builder(subject, keys, VALID.multipliedBy(2))
                .addExtension(Extension.basicConstraints, true, new BasicConstraints(true))
                .addExtension(Extension.keyUsage, true, new KeyUsage(usage)));
    Files.writeString(file(), pem(certificate));
  }

  /** Makes a CA and writes its certificate to {@code NAME.pem}. */
  public static TestCa create(Path directory, String name) throws IOException {
    return new TestCa(directory, name);
  }

  /** The file with the certificate of the CA. */
  public Path file() {
    return directory.resolve(name + ".pem");
  }

  public X509Certificate certificate() {
    return certificate;
  }

  /** A certificate and its key, which are both in a PEM file. */
  public record Issued(Path file, X509Certificate certificate, PrivateKey key) {}

  /**
   * Issues a certificate for localhost and 127.0.0.1 that is valid for a year.
   *
   * @param file name of the file without {@code .pem}; it is replaced if it exists
   * @param subject as in RFC 2253
   */
  public Issued issue(String file, String subject) throws IOException {
    return request(subject).issue(file);
  }

  /** Begins a certificate that differs from the usual one. */
  public Request request(String subject) {
    return new Request(subject);
  }

  /** A certificate that is not issued yet. */
  public final class Request {
    private final String holder;
    private final Map<String, byte[]> extensions = new TreeMap<>();
    private List<String> hosts = List.of("localhost", "127.0.0.1");
    private Duration left = VALID;
    private String algorithm = "EC";

    private Request(String holder) {
      this.holder = holder;
    }

    /** Sets the names and IPv4 addresses that it is for. */
    public Request hosts(String... names) {
      hosts = List.of(names);
      return this;
    }

    /** Sets the time until it expires, which may be negative. */
    public Request expiresIn(Duration time) {
      left = time;
      return this;
    }

    /** Sets the algorithm of its key: EC, RSA or Ed25519. */
    public Request algorithm(String ofKey) {
      algorithm = ofKey;
      return this;
    }

    /** Adds an extension with a value in DER. */
    public Request extension(String oid, byte[] value) {
      extensions.put(oid, value.clone());
      return this;
    }

    /** Signs it and writes it with its key, in PKCS#8, to {@code FILE.pem}. */
    public Issued issue(String file) throws IOException {
      KeyPair pair = newKeys(algorithm);
      GeneralName[] names = hosts.stream().map(TestCa::host).toArray(GeneralName[]::new);
      X509v3CertificateBuilder builder =
          builder(parse(holder), pair, left)
              .addExtension(Extension.subjectAlternativeName, false, new GeneralNames(names));
      for (Map.Entry<String, byte[]> each : extensions.entrySet()) {
        builder.addExtension(
            new org.bouncycastle.asn1.ASN1ObjectIdentifier(each.getKey()), false, each.getValue());
      }
      X509Certificate signed = sign(builder);
      Path part = directory.resolve(file + ".part");
      Files.writeString(part, pem(signed) + pem("PRIVATE KEY", pair.getPrivate().getEncoded()));
      Path whole = directory.resolve(file + ".pem");
      Files.move(part, whole, StandardCopyOption.ATOMIC_MOVE);
      return new Issued(whole, signed, pair.getPrivate());
    }
  }

  /** Writes a revocation list with these certificates to {@code NAME.crl}. */
  @SuppressWarnings("JavaUtilDate") // the library takes nothing else
  public Path revoke(Issued... revoked) throws IOException {
    X509v2CRLBuilder list = new X509v2CRLBuilder(subject, fromNow(Duration.ZERO));
    list.setNextUpdate(fromNow(VALID));
    for (Issued each : revoked) {
      list.addCRLEntry(
          each.certificate().getSerialNumber(), fromNow(Duration.ZERO), CRLReason.keyCompromise);
    }
    return Files.writeString(
        directory.resolve(name + ".crl"), pem("X509 CRL", list.build(signer()).getEncoded()));
  }

  /** A context for clients that trust this CA and show that certificate, or none if null. */
  public SSLContext clientContext(Issued shown) throws IOException {
    try {
      char[] password = new char[0];
      KeyStore store = KeyStore.getInstance("JKS");
      store.load(null, null);
      store.setCertificateEntry("authority", certificate);
      TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
      trust.init(store);
      if (shown != null) {
        store.setKeyEntry("own", shown.key(), password, new Certificate[] {shown.certificate()});
      }
      KeyManagerFactory own = KeyManagerFactory.getInstance("SunX509");
      own.init(store, password);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(own.getKeyManagers(), trust.getTrustManagers(), null);
      return context;
    } catch (GeneralSecurityException failed) {
      throw new IOException(failed);
    }
  }

  private X509v3CertificateBuilder builder(X500Name holder, KeyPair pair, Duration left) {
    return new JcaX509v3CertificateBuilder(
        subject,
        BigInteger.valueOf(SERIALS.incrementAndGet()),
        fromNow(VALID.negated()),
        fromNow(left),
        holder,
        pair.getPublic());
  }

  private X509Certificate sign(X509v3CertificateBuilder builder) throws IOException {
    try {
      return (X509Certificate)
          CertificateFactory.getInstance("X.509")
              .generateCertificate(new ByteArrayInputStream(builder.build(signer()).getEncoded()));
    } catch (CertificateException failed) {
      throw new IOException(failed);
    }
  }

  private ContentSigner signer() throws IOException {
    try {
      return new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate());
    } catch (OperatorCreationException failed) {
      throw new IOException(failed);
    }
  }

  private static KeyPair newKeys(String algorithm) throws IOException {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
      if (!algorithm.startsWith("Ed")) {
        generator.initialize(algorithm.equals("EC") ? 256 : 2048);
      }
      return generator.generateKeyPair();
    } catch (GeneralSecurityException failed) {
      throw new IOException(failed);
    }
  }

  private static GeneralName host(String name) {
    return new GeneralName(
        name.matches("[\\d.]+") ? GeneralName.iPAddress : GeneralName.dNSName, name);
  }

  private static X500Name parse(String name) {
    return X500Name.getInstance(new X500Principal(name).getEncoded());
  }

  private static Date fromNow(Duration time) {
    return Date.from(Instant.now().plus(time));
  }

  private static String pem(X509Certificate certificate) throws IOException {
    try {
      return pem("CERTIFICATE", certificate.getEncoded());
    } catch (CertificateException failed) {
      throw new IOException(failed);
    }
  }

  private static String pem(String label, byte[] content) {
    String lines = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content);
    return "-----BEGIN " + label + "-----\n" + lines + "\n-----END " + label + "-----\n";
  }
}
