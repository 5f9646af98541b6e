// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.config;

/** Where a node uses TLS, in the order in which a running set is switched to it. */
public enum TlsMode {
  DISABLED("disabled"),
  /** Takes connections with and without TLS, and opens them without. */
  ALLOW("allowTLS"),
  /** Takes connections with and without TLS, and opens them with it. */
  PREFER("preferTLS"),
  REQUIRE("requireTLS");

  private final String text;

  TlsMode(String text) {
    this.text = text;
  }

  /** Whether connections to other members use TLS. */
  public boolean opensTls() {
    return this == PREFER || this == REQUIRE;
  }

  @Override
  public String toString() {
    return text;
  }
}
