// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.port;

import io.netty.channel.Channel;
import java.net.InetSocketAddress;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Limits the number of connections, with a reserve for members of the set, so that clients can
 * never lock them out. A connection from the reserve stays only if it turns out to be a member's.
 *
 * <p>Where logins are required, other machines cannot take the last few connections, so that an
 * operator gets in by loopback; and those of them that have not logged in get three quarters. That
 * share is large because the connections by which drivers monitor a node never log in. Thread-safe.
 */
final class Admission {
  private static final int KEPT_FOR_LOOPBACK = 16;

  private final int maxClients;
  private final int reserve;

  /** Connections from the reserve, and whether they are known to be a member's. */
  private final Map<Channel, Boolean> reserved = new ConcurrentHashMap<>();

  /** Those that are not, oldest first. */
  private final SequencedSet<Channel> unknown = new LinkedHashSet<>();

  /** Clients on other machines that have to log in and have not. */
  private final Set<Channel> strangers = new HashSet<>();

  private volatile boolean requiresLogin;
  private int clients;

  Admission(int maxClients, int reserve) {
    this.maxClients = maxClients;
    this.reserve = reserve;
  }

  /** Sets whether clients have to log in; called before the first connection. */
  void requireLogin(boolean required) {
    requiresLogin = required;
  }

  boolean requiresLogin() {
    return requiresLogin;
  }

  /** Counts a new connection; false if even the reserve is full. */
  synchronized boolean admit(Channel connection) {
    if (takeClient(connection)) {
      return true;
    }
    if (reserved.size() >= reserve && !dropOldestUnknown()) {
      return false;
    }
    reserved.put(connection, false);
    unknown.add(connection);
    return true;
  }

  private boolean takeClient(Channel connection) {
    boolean stranger = requiresLogin && !isLoopback(connection);
    int max = stranger ? maxClients - Math.min(KEPT_FOR_LOOPBACK, maxClients / 8) : maxClients;
    if (clients >= max || (stranger && strangers.size() >= maxClients - maxClients / 4)) {
      return false;
    }
    clients++;
    if (stranger) {
      strangers.add(connection);
    }
    return true;
  }

  private static boolean isLoopback(Channel connection) {
    return connection.remoteAddress() instanceof InetSocketAddress from
        && from.getAddress().isLoopbackAddress();
  }

  /** Connections that stay silent must not keep members from logging in. */
  private boolean dropOldestUnknown() {
    if (!requiresLogin || unknown.isEmpty()) {
      return false;
    }
    PortListener.closeAtOnce(unknown.removeFirst());
    return true;
  }

  /** Releases a connection that was admitted. */
  synchronized void release(Channel connection) {
    unknown.remove(connection);
    strangers.remove(connection);
    if (reserved.remove(connection) == null) {
      clients--;
    }
  }

  /** Records that somebody has logged in on the connection. */
  synchronized void loggedIn(Channel connection) {
    strangers.remove(connection);
  }

  /** Records that the connection is a client's; false if there is no room for one. */
  boolean isClient(Channel connection) {
    return !isUnknown(connection) || makeRoom(connection);
  }

  private synchronized boolean makeRoom(Channel connection) {
    if (!isUnknown(connection)) {
      return true;
    }
    if (!takeClient(connection)) {
      return false;
    }
    reserved.remove(connection);
    unknown.remove(connection);
    return true;
  }

  /** Records that the connection is another member's, which may stay. */
  void isMember(Channel connection) {
    if (isUnknown(connection)) {
      synchronized (this) {
        reserved.replace(connection, true);
        unknown.remove(connection);
      }
    }
  }

  /** Whether the connection is from the reserve and its kind is still unknown. */
  boolean isUnknown(Channel connection) {
    return !reserved.getOrDefault(connection, true);
  }
}
