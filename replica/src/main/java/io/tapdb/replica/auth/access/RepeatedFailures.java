// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.auth.access;

import io.tapdb.replica.port.NodeClock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Thins out the failed logins of members in the log. A member with the wrong key tries several
 * times a second, which would bury every other line. Thread-safe.
 */
final class RepeatedFailures {
  private static final long APART_NANOS = 60_000_000_000L;

  /** A set has at most 50 members, and anybody can claim to be one. */
  private static final int MAX_KINDS = 256;

  private final NodeClock clock;
  private final Map<List<String>, Kind> kinds = new HashMap<>();

  /** The failures of one host for one reason. */
  private static final class Kind {
    long loggedNanos;
    long unlogged;
  }

  RepeatedFailures(NodeClock clock) {
    this.clock = clock;
  }

  /**
   * Counts a failure.
   *
   * @param remote address and port of the client
   * @return how many failures a line would stand for if one is due, otherwise 0
   */
  synchronized long count(String remote, String reason) {
    long now = clock.nanos();
    String host = remote.substring(0, Math.max(0, remote.lastIndexOf(':')));
    List<String> key = List.of(host, LoginReports.shortened(reason));
    Kind kind = kinds.get(key);
    if (kind == null) {
      if (kinds.size() >= MAX_KINDS) {
        kinds.clear();
      }
      kind = new Kind();
      kinds.put(key, kind);
    } else if (now - kind.loggedNanos < APART_NANOS) {
      kind.unlogged++;
      return 0;
    }
    long failures = kind.unlogged + 1;
    kind.unlogged = 0;
    kind.loggedNanos = now;
    return failures;
  }
}
