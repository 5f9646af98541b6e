// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.election.config.HostPort;
import io.tapdb.replica.port.NodeLog;
import io.tapdb.server.config.ServerOptions;
import io.tapdb.server.port.ListenAddresses;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * Waits for the names in {@code --bind_ip} that are also in {@code --members}; others may be typos.
 */
final class OwnNames {
  private static final int LOG_WAITS = 7310445;
  private static final int LOG_STILL_WAITS = 7310447;
  private static final long REPEAT_NANOS = 60_000_000_000L;
  private static final long PAUSE_NANOS = 500_000_000;

  private OwnNames() {}

  /**
   * Returns when they all lead to this machine. A name may still have an earlier container's
   * address.
   */
  static void await(ServerOptions options, NodeLog log) {
    for (HostPort member : options.members().hosts()) {
      String name = member.host();
      boolean isAddress = name.matches("[\\d.]+|.*:.*");
      if (!isAddress
          && Stream.of(options.bindAddress().split(","))
              .map(String::strip)
              .anyMatch(name::equals)) {
        await(name, log);
      }
    }
  }

  private static void await(String name, NodeLog log) {
    if (!isOwn(name)) {
      log.info(
          NodeLog.Component.NETWORK,
          LOG_WAITS,
          "Waiting for a name in --bind_ip to resolve to this machine",
          new DocWriter().put("name", name));
      long warnedNanos = System.nanoTime();
      while (!isOwn(name)) {
        LockSupport.parkNanos(PAUSE_NANOS);
        if (System.nanoTime() - warnedNanos >= REPEAT_NANOS) {
          warnedNanos = System.nanoTime();
          log.warn(
              NodeLog.Component.NETWORK,
              LOG_STILL_WAITS,
              "A name in --bind_ip still does not resolve to this machine",
              new DocWriter().put("name", name));
        }
      }
    }
  }

  private static boolean isOwn(String name) {
    try {
      return Stream.of(InetAddress.getAllByName(name)).anyMatch(ListenAddresses::isOwn);
    } catch (UnknownHostException notYet) {
      return false;
    }
  }
}
