// SPDX-License-Identifier: Apache-2.0
package io.tapdb.proto.tls;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Objects;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/** The ways to check the certificate of the other end of a connection. */
public final class Trust {
  private Trust() {}

  /** Accepts certificates that one of these CAs has signed. */
  public static X509ExtendedTrustManager of(List<X509Certificate> caCertificates)
      throws IOException {
    try {
      KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
      store.load(null, null);
      for (X509Certificate each : caCertificates) {
        store.setCertificateEntry("authority-" + store.size(), each);
      }
      return of(store);
    } catch (GeneralSecurityException unusable) {
      throw new IOException("the CAs cannot be used: " + unusable.getMessage(), unusable);
    }
  }

  /** Accepts certificates that a CA of the JVM has signed. */
  public static X509ExtendedTrustManager ofSystem() throws IOException {
    try {
      return of((KeyStore) null);
    } catch (GeneralSecurityException unusable) {
      throw new IOException(
          "the CAs of the system cannot be used: " + unusable.getMessage(), unusable);
    }
  }

  private static X509ExtendedTrustManager of(KeyStore store) throws GeneralSecurityException {
    TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
    factory.init(store);
    return new ContainerNames((X509ExtendedTrustManager) factory.getTrustManagers()[0]);
  }

  /** Accepts every certificate: the connection is encrypted, but the other end may be anybody. */
  public static X509ExtendedTrustManager anyCertificate() {
    return new WithoutHost(null);
  }

  /** Checks a certificate as the given trust does, but not the host that it is for. */
  public static X509ExtendedTrustManager anyHost(X509ExtendedTrustManager trust) {
    return new WithoutHost(Objects.requireNonNull(trust));
  }

  /** The JDK checks the host only if it is given the socket or engine. */
  private static final class WithoutHost extends X509ExtendedTrustManager {
    /** Null to accept everything. */
    private final X509ExtendedTrustManager trust;

    WithoutHost(X509ExtendedTrustManager trust) {
      this.trust = trust;
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type)
        throws CertificateException {
      if (trust != null) {
        trust.checkClientTrusted(chain, type);
      }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
        throws CertificateException {
      checkClientTrusted(chain, type);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
        throws CertificateException {
      checkClientTrusted(chain, type);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type)
        throws CertificateException {
      if (trust != null) {
        trust.checkServerTrusted(chain, type);
      }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
        throws CertificateException {
      checkServerTrusted(chain, type);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
        throws CertificateException {
      checkServerTrusted(chain, type);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return trust == null ? new X509Certificate[0] : trust.getAcceptedIssuers();
    }
  }
}
