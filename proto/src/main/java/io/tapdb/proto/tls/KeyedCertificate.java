// SPDX-License-Identifier: Apache-2.0
package io.tapdb.proto.tls;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;

/**
 * A certificate with its private key: what one end of a connection shows to the other.
 *
 * @param chain the certificate of the key, then those of its issuers
 */
public record KeyedCertificate(PrivateKey key, List<X509Certificate> chain) {
  private static final String ALIAS = "only";

  /**
   * Reads a PEM file with a key and certificates, in any order. The key may be in PKCS#8, PKCS#1 or
   * SEC 1 format, and encrypted.
   *
   * @param password of the key, or null
   * @throws IOException with the file and the cause in one line
   */
  public static KeyedCertificate read(Path file, String password) throws IOException {
    List<Pem.Block> blocks = Pem.blocks(file);
    List<X509Certificate> chain = new ArrayList<>(Pem.certificates(file, blocks));
    PrivateKey key = PrivateKeys.read(file, blocks, password);
    for (X509Certificate each : chain) {
      if (PrivateKeys.belongsTo(key, each)) {
        chain.remove(each);
        chain.addFirst(each);
        return new KeyedCertificate(key, List.copyOf(chain));
      }
    }
    throw new IOException(file + " has a private key that belongs to none of its certificates");
  }

  /** The certificate of the key. */
  public X509Certificate certificate() {
    return chain.getFirst();
  }

  /**
   * Shows this certificate whichever CAs the other end asks for, so that it can name the one that
   * it refuses.
   */
  public X509ExtendedKeyManager keyManager() {
    return new OnlyKey();
  }

  @Override
  public String toString() {
    return certificate().getSubjectX500Principal().getName();
  }

  private final class OnlyKey extends X509ExtendedKeyManager {
    private String alias(String... keyTypes) {
      return List.of(keyTypes).contains(certificate().getPublicKey().getAlgorithm()) ? ALIAS : null;
    }

    @Override
    public String chooseClientAlias(String[] keyTypes, Principal[] issuers, Socket socket) {
      return alias(keyTypes);
    }

    @Override
    public String chooseEngineClientAlias(
        String[] keyTypes, Principal[] issuers, SSLEngine engine) {
      return alias(keyTypes);
    }

    @Override
    public String chooseServerAlias(String keyType, Principal[] issuers, Socket socket) {
      return alias(keyType);
    }

    @Override
    public String chooseEngineServerAlias(String keyType, Principal[] issuers, SSLEngine engine) {
      return alias(keyType);
    }

    @Override
    public String[] getClientAliases(String keyType, Principal[] issuers) {
      return alias(keyType) == null ? null : new String[] {ALIAS};
    }

    @Override
    public String[] getServerAliases(String keyType, Principal[] issuers) {
      return getClientAliases(keyType, issuers);
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
      return chain.toArray(X509Certificate[]::new);
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
      return key;
    }
  }
}
