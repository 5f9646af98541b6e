// SPDX-License-Identifier: Apache-2.0
package io.tapdb.proto.tls;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * The JDK's check of certificates, extended to hosts such as {@code tap_1}. Containers have such
 * names, and the JDK matches them with no certificate; here they need an exact alternative name.
 */
final class ContainerNames extends X509ExtendedTrustManager {
  private static final Integer DNS_NAME = 2;

  private final X509ExtendedTrustManager usual;

  ContainerNames(X509ExtendedTrustManager usual) {
    this.usual = usual;
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    String host = engine.getPeerHost();
    boolean checksHost = engine.getSSLParameters().getEndpointIdentificationAlgorithm() != null;
    if (!checksHost || host == null || !host.contains("_")) {
      usual.checkServerTrusted(chain, type, engine);
      return;
    }
    usual.checkServerTrusted(chain, type);
    // gRPC leaves the port on a name that it cannot parse
    String name = host.replaceFirst(":\\d+$", "");
    Collection<List<?>> names = chain[0].getSubjectAlternativeNames();
    if (names == null || names.stream().noneMatch(each -> isNameOf(name, each))) {
      throw new CertificateException("the certificate has no alternative name " + name);
    }
  }

  private static boolean isNameOf(String host, List<?> alternative) {
    return DNS_NAME.equals(alternative.get(0))
        && host.equalsIgnoreCase((String) alternative.get(1));
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    usual.checkServerTrusted(chain, type);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    usual.checkServerTrusted(chain, type, socket);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    usual.checkClientTrusted(chain, type);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    usual.checkClientTrusted(chain, type, socket);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    usual.checkClientTrusted(chain, type, engine);
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return usual.getAcceptedIssuers();
  }
}
