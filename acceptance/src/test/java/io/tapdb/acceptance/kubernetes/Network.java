// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.kubernetes;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tapdb.acceptance.machines.Machines;
import io.tapdb.acceptance.packages.Packages.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Addresses and names of pods. No address is given twice, and one that is given up falls silent.
 */
final class Network implements AutoCloseable {
  /** Where applications, probes and scrapes come from. */
  static final String CLIENT = "10.0.0.11";

  private static final int ADDRESSES = 40;

  private final Machines machines;
  private final Path directory;
  private final Map<String, String> published = new TreeMap<>();
  private final Map<String, String> ownNames = new TreeMap<>(Map.of(CLIENT, "client"));

  Network(Path directory) throws IOException {
    Optional<Machines> started = Machines.startWithUsers(ADDRESSES, directory);
    assumeTrue(started.isPresent(), "network namespaces need root and iproute2");
    this.machines = started.orElseThrow();
    this.directory = directory;
  }

  /** A new address, whose name only its own machine knows so far. */
  String allocate(String host) throws IOException {
    String address = "10.0.0." + (11 + ownNames.size());
    ownNames.put(address, host + " " + host.split("\\.")[0]);
    writeNames();
    return address;
  }

  void publish(String host, String address) throws IOException {
    published.put(host, address);
    writeNames();
  }

  void disconnect(String address) throws IOException, InterruptedException {
    run(address, "ip", "link", "set", "eth0", "down").succeeded();
  }

  /** The file that stands in for DNS at an address. */
  Path hostsFile(String address) {
    return directory.resolve("hosts-" + address);
  }

  /** The files are mounted and being read, so they are overwritten in place. They only grow. */
  private void writeNames() throws IOException {
    for (Map.Entry<String, String> own : ownNames.entrySet()) {
      StringBuilder text = new StringBuilder("127.0.0.1 localhost\n");
      text.append(own.getKey() + " " + own.getValue() + "\n");
      published.forEach((host, address) -> text.append(address + " " + host + "\n"));
      Path file = Files.writeString(hostsFile(own.getKey()), text, StandardOpenOption.CREATE);
      Files.setAttribute(file, "unix:mode", 0644);
    }
  }

  List<String> command(String address, String... words) {
    List<String> all = new ArrayList<>(machines.enter(address));
    all.addAll(List.of(words));
    return all;
  }

  Run run(String address, String... words) throws IOException, InterruptedException {
    return Run.of(new ProcessBuilder(command(address, words)));
  }

  Run curl(String url, String... options) throws IOException, InterruptedException {
    List<String> all = command(CLIENT, "curl", "--disable", "--noproxy", "*", "-sSf", url);
    all.addAll(List.of(options));
    return Run.of(new ProcessBuilder(all));
  }

  @Override
  public void close() throws IOException {
    machines.close();
  }
}
