// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.auth.access;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.replica.identity.Identity;
import io.tapdb.replica.identity.QualifiedName;
import io.tapdb.replica.port.Connection;
import io.tapdb.replica.port.NodeLog;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Tells the log and the listeners how logins end. Only they learn why one has failed. */
final class LoginReports {
  private static final int LOG_SUCCEEDED = 5286306;
  private static final int LOG_FAILED = 5286307;
  private static final int LOG_ENDED = 7310602;
  private static final int MAX_SHOWN = 256;

  private final NodeLog log;
  private final List<LoginListener> listeners = new CopyOnWriteArrayList<>();

  /**
   * An attempt to log in.
   *
   * @param user who the client claims to be; the name is empty while that is unknown
   * @param speculative whether it began inside of {@code hello}
   */
  record Attempt(Connection connection, QualifiedName user, String mechanism, boolean speculative) {
    Attempt as(QualifiedName other) {
      return new Attempt(connection, other, mechanism, speculative);
    }
  }

  LoginReports(NodeLog log) {
    this.log = log;
  }

  void add(LoginListener listener) {
    listeners.add(listener);
  }

  void succeeded(Attempt attempt) {
    log.info(NodeLog.Component.ACCESS, LOG_SUCCEEDED, "Successfully authenticated", facts(attempt));
    tell(attempt, 0);
  }

  /** Reports a failure with its true reason, and returns the error for the client. */
  TapdbException failed(Attempt attempt, TapdbException reason) {
    int code = reason.code().code();
    log.info(
        NodeLog.Component.ACCESS,
        LOG_FAILED,
        "Failed to authenticate",
        facts(attempt).put("error", reason.getMessage()).put("result", code));
    if (code == ErrorCode.MECHANISM_UNAVAILABLE.code()
        || code == ErrorCode.AUTHENTICATION_ABANDONED.code()) {
      tell(attempt, code);
      return reason;
    }
    tell(attempt, ErrorCode.AUTHENTICATION_FAILED.code());
    return new TapdbException(ErrorCode.AUTHENTICATION_FAILED, "Authentication failed.");
  }

  void loggedOut(Connection connection, Identity identity) {
    listeners.forEach(listener -> listener.loggedOut(connection, identity));
  }

  /** Reports a login that the node has ended. */
  void ended(Connection connection, Identity identity, String reason) {
    log.info(
        NodeLog.Component.ACCESS,
        LOG_ENDED,
        "Logged a connection out",
        new DocWriter()
            .put("client", connection.remote())
            .put("user", shortened(identity.name().name()))
            .put("db", identity.name().database())
            .put("reason", reason));
    loggedOut(connection, identity);
  }

  private void tell(Attempt attempt, int code) {
    for (LoginListener listener : listeners) {
      listener.attempted(attempt.connection(), attempt.user(), attempt.mechanism(), code);
    }
  }

  private static DocWriter facts(Attempt attempt) {
    return new DocWriter()
        .put("client", attempt.connection().remote())
        .put("isSpeculative", attempt.speculative())
        .put("isClusterMember", attempt.user().equals(Identity.MEMBER.name()))
        .put("mechanism", shortened(attempt.mechanism()))
        .put("user", shortened(attempt.user().name()))
        .put("db", shortened(attempt.user().database()));
  }

  /** Keeps a client that has not logged in from filling the log. */
  static String shortened(String text) {
    return text.length() <= MAX_SHOWN ? text : text.substring(0, MAX_SHOWN) + "...";
  }
}
