// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.security;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Checks certificates against CAs and revocation lists. A refusal names the subject and the issuer,
 * which is what an operator has to know when half of a set has changed its CA.
 */
final class CheckedTrust extends X509ExtendedTrustManager {
  /** Stands for the key exchange where a chain is checked apart from a handshake. */
  private static final String ANY_EXCHANGE = "UNKNOWN";

  private final X509ExtendedTrustManager caCertificates;
  private final RevocationLists revoked;

  CheckedTrust(X509ExtendedTrustManager caCertificates, RevocationLists revoked) {
    this.caCertificates = caCertificates;
    this.revoked = revoked;
  }

  private interface Check {
    void run() throws CertificateException;
  }

  private void check(X509Certificate[] chain, Check byCas) throws CertificateException {
    try {
      byCas.run();
      for (X509Certificate each : chain) {
        if (revoked.revokes(each)) {
          throw new CertificateException("it is revoked");
        }
      }
    } catch (CertificateException refused) {
      throw new CertificateException(
          "the certificate of '"
              + chain[0].getSubjectX500Principal().getName()
              + "', issued by '"
              + chain[0].getIssuerX500Principal().getName()
              + "', is refused: "
              + reason(refused),
          refused);
    }
  }

  private static String reason(Throwable refused) {
    return switch (refused) {
      case java.security.cert.CertificateExpiredException expired -> "it has expired";
      case java.security.cert.CertificateNotYetValidException early -> "it is not valid yet";
      case java.security.cert.CertPathBuilderException noPath -> "no CA of this node has signed it";
      default -> refused.getCause() == null ? refused.getMessage() : reason(refused.getCause());
    };
  }

  /** Whether a chain is valid, for a server or a client and whatever its host. */
  boolean isValid(X509Certificate[] chain, boolean ofServer) {
    try {
      if (ofServer) {
        checkServerTrusted(chain, ANY_EXCHANGE);
      } else {
        checkClientTrusted(chain, ANY_EXCHANGE);
      }
      return true;
    } catch (CertificateException invalid) {
      return false;
    }
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    check(chain, () -> caCertificates.checkClientTrusted(chain, type));
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    check(chain, () -> caCertificates.checkClientTrusted(chain, type, socket));
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    check(chain, () -> caCertificates.checkClientTrusted(chain, type, engine));
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    check(chain, () -> caCertificates.checkServerTrusted(chain, type));
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    check(chain, () -> caCertificates.checkServerTrusted(chain, type, socket));
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    check(chain, () -> caCertificates.checkServerTrusted(chain, type, engine));
  }

  /** None, so that a client shows the certificate that it has, and a refusal can name it. */
  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return new X509Certificate[0];
  }
}
