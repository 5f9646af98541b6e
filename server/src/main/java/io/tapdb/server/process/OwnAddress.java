// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

import io.tapdb.election.config.HostPort;
import io.tapdb.server.port.ListenAddresses;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;

/**
 * The address of this node in the configuration of its set.
 *
 * @param listening where it listens
 * @param port the port it listens on
 */
public record OwnAddress(ListenAddresses listening, int port) {
  private static final String LOCAL = "127.0.0.1";

  /** The name of this machine, or localhost if it has none. */
  public static String machineName() {
    try {
      return InetAddress.getLocalHost().getHostName();
    } catch (UnknownHostException unnamed) {
      return "localhost";
    }
  }

  /**
   * The address for a new set: one that this node listens on, since many machines have a name that
   * they resolve to another one, such as 127.0.1.1.
   */
  public String forNewSet() {
    return new HostPort(host(), port).toString();
  }

  private String host() {
    String name = machineName();
    if (!listening.isLocalOnly() && addresses(name).stream().anyMatch(listening::includes)) {
      return name;
    }
    return listening.each().stream()
        .filter(address -> !address.isAnyLocalAddress())
        .filter(address -> listening.isLocalOnly() || !address.isLoopbackAddress())
        .map(InetAddress::getHostAddress)
        .findFirst()
        .orElse(LOCAL);
  }

  /**
   * Where this node listens, and how to make it listen at the first of these hosts that is this
   * machine.
   */
  String hint(List<HostPort> hosts) {
    for (HostPort host : hosts) {
      for (InetAddress address : addresses(host.host())) {
        if (host.port() == port && isMissed(address)) {
          return "this node listens on "
              + listening
              + " only; start it with "
              + option(host, address);
        }
      }
    }
    return "this node listens on " + listening + ", port " + port;
  }

  private boolean isMissed(InetAddress address) {
    return ListenAddresses.isOwn(address) && !listening.includes(address);
  }

  private String option(HostPort host, InetAddress address) {
    // other machines resolve the name to another address, so it would not be enough to add this one
    return address.isLoopbackAddress() && !host.isLocalhost()
        ? "--bind_ip_all, as " + host.host() + " is " + address.getHostAddress() + " here"
        : "--bind_ip " + listening + "," + host.host();
  }

  private static List<InetAddress> addresses(String name) {
    try {
      return List.of(InetAddress.getAllByName(name));
    } catch (UnknownHostException unknown) {
      return List.of();
    }
  }
}
