// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.port;

import io.netty.handler.ssl.SslHandler;
import java.security.cert.X509Certificate;
import java.util.Optional;
import javax.net.ssl.SSLSession;

/** TLS as the port needs it. What it answers may change while the node runs. */
public interface Encryption {
  /** No TLS. */
  Encryption NONE = Optional::empty;

  /** The handler that speaks TLS on a new connection; empty if the node takes no TLS. */
  Optional<SslHandler> newHandler();

  /** Whether connections without TLS are refused. */
  default boolean isRequired() {
    return false;
  }

  /**
   * Takes note of a completed handshake.
   *
   * @return the client's certificate if it has shown a valid one, else null
   */
  default X509Certificate established(SSLSession session, String remote) {
    return null;
  }
}
