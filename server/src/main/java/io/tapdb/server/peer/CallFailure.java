// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.peer;

import io.grpc.Status;
import io.netty.channel.ConnectTimeoutException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;

/**
 * Why a call to another node has got no reply.
 *
 * @param kind what a caller may decide by
 * @param detail one line for operators, without the words of gRPC
 * @param droppedBytes the size of a reply that has found no room in the heap; else 0
 */
record CallFailure(Kind kind, String detail, long droppedBytes) {
  /** How gRPC and Netty describe a connection that has ended. */
  private static final Pattern ENDED =
      Pattern.compile(
          "(?is)(io exception|channel closed|network closed|connection closed|http2 exception"
              + "|(sub)?channel shutdown).*|.*\\b(GOAWAY|RST_STREAM)\\b.*");

  /** The failures that callers tell apart. */
  enum Kind {
    /** The connection was open, and has ended. */
    BROKEN,
    /** It has ended before the login got any answer. */
    LOGIN_UNANSWERED,
    /** One of the two ends has refused the login. */
    LOGIN_REFUSED,
    /** The other end takes no calls without a login. */
    LOGIN_REQUIRED,
    OTHER
  }

  /** Takes a failure through gRPC, which passes the cause of a status on to every call. */
  private static final class Carrier extends Exception {
    private static final long serialVersionUID = 1;

    private final Kind kind;

    Carrier(CallFailure failure) {
      super(failure.detail(), null, false, false);
      this.kind = failure.kind();
    }
  }

  CallFailure {
    // gRPC appends a line with its handlers
    detail = detail.lines().findFirst().orElse("");
  }

  CallFailure(Kind kind, String detail) {
    this(kind, detail, 0);
  }

  /** The line for the log and for {@code lastHeartbeatMessage}. */
  String reason() {
    return kind == Kind.LOGIN_REFUSED ? "the login failed: " + detail : detail;
  }

  /** Ends a connection that gRPC has not seen open; {@link #of} reads it back. */
  RuntimeException toException() {
    return Status.UNAVAILABLE
        .withDescription(reason())
        .withCause(new Carrier(this))
        .asRuntimeException();
  }

  static CallFailure of(Throwable broken) {
    Status status = Status.fromThrowable(broken);
    String why = Objects.requireNonNullElse(status.getDescription(), "");
    Throwable cause = status.getCause();
    String detail = cause == null ? "" : Objects.requireNonNullElse(cause.getMessage(), "");
    if (cause instanceof Carrier own) {
      return new CallFailure(own.kind, detail);
    }
    if (status.getCode() == Status.Code.DEADLINE_EXCEEDED || why.startsWith("Keepalive failed")) {
      return other("no answer in time");
    }
    if (cause instanceof ConnectTimeoutException) {
      return other("no answer to an attempt to connect");
    }
    if (cause instanceof NoRouteToHostException || detail.contains("is unreachable")) {
      return other("the network has no route to its machine");
    }
    if (cause instanceof ConnectException && detail.contains("refused")) {
      return other("Connection refused: nothing listens at its address");
    }
    if (cause instanceof SSLException) {
      return new CallFailure(Kind.BROKEN, "TLS has failed: " + detail);
    }
    if (why.equals("io exception") && !detail.isEmpty()) {
      // the system's own words, without the address that Netty appends
      return new CallFailure(
          cause instanceof ConnectException ? Kind.OTHER : Kind.BROKEN,
          "the connection has failed: " + detail.split(": ", 2)[0]);
    }
    if (ENDED.matcher(why).matches()) {
      return new CallFailure(Kind.BROKEN, "the connection has ended");
    }
    if (why.isEmpty()) {
      return other(
          "the call has failed (" + status.getCode().name().toLowerCase(Locale.ROOT) + ")");
    }
    return new CallFailure(
        status.getCode() == Status.Code.UNAUTHENTICATED ? Kind.LOGIN_REQUIRED : Kind.OTHER,
        detail.isEmpty() ? why : why + ": " + detail);
  }

  static CallFailure other(String detail) {
    return new CallFailure(Kind.OTHER, detail);
  }
}
