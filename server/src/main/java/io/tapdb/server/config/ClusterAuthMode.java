// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.config;

/** How members log in to each other, in the order in which a running set changes to x.509. */
public enum ClusterAuthMode {
  KEY_FILE("keyFile"),
  /** Takes keys and certificates, and logs in with a key. */
  SEND_KEY_FILE("sendKeyFile"),
  /** Takes keys and certificates, and logs in with its certificate. */
  SEND_X509("sendX509"),
  X509("x509");

  private final String text;

  ClusterAuthMode(String text) {
    this.text = text;
  }

  public boolean takesKeys() {
    return this != X509;
  }

  public boolean takesCertificates() {
    return this != KEY_FILE;
  }

  public boolean sendsCertificate() {
    return this == SEND_X509 || this == X509;
  }

  @Override
  public String toString() {
    return text;
  }
}
