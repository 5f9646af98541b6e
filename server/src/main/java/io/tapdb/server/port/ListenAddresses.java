// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.port;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The local addresses that a node listens on, each once; the wildcard address stands alone.
 *
 * @param each at least one, unless the node listens nowhere
 */
public record ListenAddresses(List<InetAddress> each) {
  /** What stands for all addresses of the machine, as in MongoDB. */
  public static final String ALL = "*";

  private static final String WILDCARD = "0.0.0.0";

  public ListenAddresses {
    each = List.copyOf(each);
  }

  /**
   * Reads the value of {@code --bind_ip}: addresses and host names of this machine, separated by
   * commas.
   *
   * @throws IOException if there is none, or one is not an address of this machine
   */
  public static ListenAddresses parse(String text) throws IOException {
    Set<InetAddress> found = new LinkedHashSet<>();
    for (String name : text.split(",")) {
      if (!name.isBlank()) {
        found.addAll(resolve(name.strip()));
      }
    }
    if (found.isEmpty()) {
      throw new IOException("--bind_ip takes addresses separated by commas, not '" + text + "'");
    }
    // a socket for all addresses leaves no room for another one on the same port
    return new ListenAddresses(
        found.stream()
            .filter(InetAddress::isAnyLocalAddress)
            .findFirst()
            .map(List::of)
            .orElse(List.copyOf(found)));
  }

  /** The addresses of a name; those that another machine has are left out if any are left. */
  private static List<InetAddress> resolve(String name) throws IOException {
    InetAddress[] addresses;
    try {
      addresses = InetAddress.getAllByName(name.equals(ALL) ? WILDCARD : name);
    } catch (UnknownHostException unknown) {
      throw new IOException(
          "cannot listen on "
              + name
              + ": there is no such address, and the name does not resolve; --bind_ip takes"
              + " addresses and names of this machine",
          unknown);
    }
    List<InetAddress> own = Arrays.stream(addresses).filter(FreeAddress::isOwn).toList();
    if (own.isEmpty()) {
      String numeric = addresses[0].getHostAddress();
      throw new IOException(
          "cannot listen on "
              + name
              + (name.equals(numeric) ? "" : " (" + numeric + ")")
              + ": this machine does not have that address; --bind_ip takes its own addresses, not"
              + " those of clients or other members");
    }
    return own;
  }

  public List<InetSocketAddress> withPort(int port) {
    List<InetSocketAddress> sockets = new ArrayList<>();
    each.forEach(address -> sockets.add(new InetSocketAddress(address, port)));
    return sockets;
  }

  /** Whether the node can be reached only from this machine. */
  public boolean isLocalOnly() {
    return each.stream().allMatch(InetAddress::isLoopbackAddress);
  }

  /** Whether this machine can reach the node at that address. */
  public boolean includes(InetAddress address) {
    return each.contains(address) || (each.getFirst().isAnyLocalAddress() && isOwn(address));
  }

  /** Whether this machine has that address. */
  public static boolean isOwn(InetAddress address) {
    return FreeAddress.isOwn(address);
  }

  /** The addresses as {@code --bind_ip} takes them. */
  @Override
  public String toString() {
    return each.stream().map(InetAddress::getHostAddress).collect(Collectors.joining(","));
  }
}
