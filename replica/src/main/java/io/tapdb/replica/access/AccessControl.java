// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.access;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.replica.identity.Identity;
import io.tapdb.replica.parameter.Parameters;
import io.tapdb.replica.port.AccessSettings;
import io.tapdb.replica.port.Connection;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Tells who a connection is. Thread-safe; no method blocks. */
public final class AccessControl {
  private final AccessSettings settings;
  private final Parameters parameters;
  private final List<LoginListener> listeners = new CopyOnWriteArrayList<>();

  public AccessControl(AccessSettings settings, Parameters parameters) {
    this.settings = settings;
    this.parameters = parameters;
  }

  public AccessSettings settings() {
    return settings;
  }

  /** Whether requests without the privileges are refused. */
  public boolean isEnforced() {
    return settings.isEnforced();
  }

  /** Who the connection is now. */
  public Identity identity(Connection connection) {
    return connection.identity();
  }

  /** Whether the connection may set the node up without a login. */
  public boolean isLocalhostExceptionOpen(Connection connection) {
    return whyNoLocalhostException(connection).isEmpty();
  }

  /** Why the localhost exception does not apply to the connection; empty if it does. */
  public String whyNoLocalhostException(Connection connection) {
    if (!parameters.enableLocalhostAuthBypass.get()) {
      return "the localhost exception is switched off (enableLocalhostAuthBypass)";
    }
    return connection.isLoopback() ? "" : "the client is not connected over loopback";
  }

  /**
   * Logs a connection in by a token.
   *
   * @throws TapdbException if the token is not valid
   */
  public Identity identityByToken(String token, Connection connection) {
    throw new TapdbException(ErrorCode.AUTHENTICATION_FAILED, "the token is not valid");
  }

  /** Logs a connection in by its certificate; nobody if that proves nothing. */
  public Identity identityByCertificate(Connection connection) {
    X509Certificate certificate = connection.certificate();
    if (certificate != null && settings.isMemberCertificate().test(certificate)) {
      connection.identity(Identity.MEMBER);
    }
    return connection.identity();
  }

  /** Adds a listener for logins and logouts. */
  public void onLogin(LoginListener listener) {
    listeners.add(listener);
  }
}
