// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.port;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.replica.port.NodeLog;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Logs warnings that other machines can cause at any rate: the same warning about the same host
 * once a minute, and a bounded number of different ones. Thread-safe.
 */
public final class RepeatedWarnings {
  private static final long WINDOW_NANOS = TimeUnit.MINUTES.toNanos(1);
  private static final int MAX_IN_WINDOW = 50;
  private static final int MAX_CHARACTERS = 1000;

  private final NodeLog log;
  private final LongSupplier nanos;
  private final Set<List<Object>> logged = new HashSet<>();
  private long windowNanos;

  /** Warnings to that log. */
  public RepeatedWarnings(NodeLog log) {
    this(log, System::nanoTime);
  }

  RepeatedWarnings(NodeLog log, LongSupplier nanos) {
    this.log = log;
    this.nanos = nanos;
    this.windowNanos = nanos.getAsLong();
  }

  /**
   * Logs a warning unless it is a repetition.
   *
   * @param remote address and port of the other end
   */
  public void warn(int id, String message, String remote, String reason) {
    String host = remote.substring(0, Math.max(0, remote.lastIndexOf(':')));
    String shown = reason.substring(0, Math.min(reason.length(), MAX_CHARACTERS));
    if (isNew(List.of(id, host, shown))) {
      log.warn(
          NodeLog.Component.NETWORK,
          id,
          message,
          new DocWriter().put("remote", remote).put("reason", shown));
    }
  }

  private synchronized boolean isNew(List<Object> warning) {
    long now = nanos.getAsLong();
    if (now - windowNanos >= WINDOW_NANOS) {
      windowNanos = now;
      logged.clear();
    }
    return logged.size() < MAX_IN_WINDOW && logged.add(warning);
  }

  /** What a failure says, without the wrappers that Netty puts around it. */
  public static String reason(Throwable failure) {
    Throwable cause = failure;
    while (cause instanceof io.netty.handler.codec.DecoderException && cause.getCause() != null) {
      cause = cause.getCause();
    }
    return cause instanceof java.nio.channels.ClosedChannelException
        ? "the other end closed the connection"
        : Objects.requireNonNullElse(cause.getMessage(), cause.getClass().getSimpleName());
  }
}
