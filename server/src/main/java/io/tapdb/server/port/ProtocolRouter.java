// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.port;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import io.tapdb.proto.tls.ServerName;
import io.tapdb.replica.port.NodeLog;
import java.util.function.Consumer;
import javax.net.ssl.SSLSession;

/**
 * Decides by its first four bytes who serves a connection. If they begin a TLS handshake, the first
 * four bytes after it decide once more.
 *
 * <p>HTTP/2 begins with {@code PRI }, and the login of a member with {@code TAPM}. As the length of
 * a message of the wire protocol, both would be far above the limit. TLS begins with {@code 16 03}
 * and a minor version from 1 to 3, which would be a first message of 66,326 bytes or more; one of
 * 790 bytes begins with {@code 16 03 00}.
 */
public final class ProtocolRouter {
  /** The first bytes of HTTP/2. */
  public static final int HTTP2 = 0x50524920;

  /** The first bytes of a member that logs in before it begins with HTTP/2. */
  public static final int MEMBER_LOGIN = 0x5441504d;

  private static final int TLS_HANDSHAKE = 0x1603;
  private static final int LOG_TLS_NOT_ENABLED = 7312200;
  private static final int LOG_TLS_REQUIRED = 7312201;
  private static final int LOG_HANDSHAKE_FAILED = 7312202;

  private final Consumer<Channel> grpc;
  private final PortListener.Other other;
  private final PortListener.Security security;
  private final RepeatedWarnings warnings;
  private final long millis;

  /**
   * A router for all connections of a port.
   *
   * @param millis time for a connection to send its first bytes, and again for a TLS handshake
   */
  ProtocolRouter(
      Consumer<Channel> grpc,
      PortListener.Other other,
      PortListener.Security security,
      NodeLog log,
      long millis) {
    this.grpc = grpc;
    this.other = other;
    this.security = security;
    this.warnings = new RepeatedWarnings(log);
    this.millis = millis;
  }

  /** Takes a new connection. */
  void route(Channel connection) {
    connection.pipeline().addLast(new ProtocolDetector(this::outermost, millis));
  }

  static boolean isTls(int firstBytes) {
    int minor = firstBytes >> 8 & 0xff;
    return firstBytes >>> 16 == TLS_HANDSHAKE && minor >= 1 && minor <= 3;
  }

  private void outermost(Channel connection, int firstBytes) {
    if (isTls(firstBytes)) {
      security
          .encryption()
          .newHandler()
          .ifPresentOrElse(tls -> beginTls(connection, tls), () -> refuseTls(connection));
    } else if (security.encryption().isRequired()) {
      warnings.warn(
          LOG_TLS_REQUIRED,
          "A connection without TLS was closed",
          Caller.of(connection).remote(),
          "this node requires TLS: give the client tls=true");
      var unused = connection.close();
    } else {
      serve(connection, firstBytes);
    }
  }

  private void refuseTls(Channel connection) {
    warnings.warn(
        LOG_TLS_NOT_ENABLED,
        "A connection with TLS was closed",
        Caller.of(connection).remote(),
        "this node was started without --tlsMode");
    var unused = connection.close();
  }

  private void beginTls(Channel connection, SslHandler tls) {
    Caller caller = Caller.of(connection);
    tls.handshakeFuture()
        .addListener(
            done -> {
              if (!done.isSuccess()) {
                warnings.warn(
                    LOG_HANDSHAKE_FAILED,
                    "A TLS handshake failed",
                    caller.remote(),
                    RepeatedWarnings.reason(done.cause()));
              }
            });
    PortListener.Other inner =
        (decrypted, firstBytes) -> {
          SSLSession session = tls.engine().getSession();
          caller.encrypted(
              security.encryption().established(session, caller.remote()),
              ServerName.askedIn(session));
          serve(decrypted, firstBytes);
        };
    connection.pipeline().addLast(tls, new ProtocolDetector(inner, millis));
  }

  private void serve(Channel connection, int firstBytes) {
    switch (firstBytes) {
      case HTTP2 -> grpc.accept(connection);
      case MEMBER_LOGIN -> security.members().logIn(connection, () -> grpc.accept(connection));
      default -> other.accept(connection, firstBytes);
    }
  }
}
