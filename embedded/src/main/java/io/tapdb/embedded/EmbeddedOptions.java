// SPDX-License-Identifier: Apache-2.0
package io.tapdb.embedded;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * How an embedded set is started; begin with {@link #ofMembers}.
 *
 * @param directory null for a temporary one
 * @param ports one for each member, or none for any free ones
 */
public record EmbeddedOptions(
    int members,
    String name,
    Path directory,
    List<Integer> ports,
    Duration electionTimeout,
    Map<String, String> parameters) {
  private static final int MAX_VOTERS = 7;
  private static final int MAX_PORT = 65_535;

  public EmbeddedOptions {
    ports = List.copyOf(ports);
    parameters = Map.copyOf(parameters);
    require(members >= 1 && members <= MAX_VOTERS, "a set has 1 to 7 members, not " + members);
    require(
        name.matches("[\\w.-]+"),
        "a set's name has letters, digits and _.-, unlike '" + name + "'");
    require(
        ports.isEmpty() || (ports.size() == members && Set.copyOf(ports).size() == members),
        "each of " + members + " members needs a port of its own, unlike in " + ports);
    for (int port : ports) {
      require(port >= 1 && port <= MAX_PORT, "a port is from 1 to 65535, not " + port);
    }
    require(
        electionTimeout.toSeconds() >= 1 && electionTimeout.compareTo(Duration.ofDays(1)) <= 0,
        "the election timeout is from a second to a day, not " + electionTimeout);
  }

  private static void require(boolean condition, String message) {
    if (!condition) {
      throw new IllegalArgumentException(message);
    }
  }

  /** That many members of the set {@code rs0}, on free ports and in a temporary directory. */
  public static EmbeddedOptions ofMembers(int members) {
    return new EmbeddedOptions(members, "rs0", null, List.of(), Duration.ofSeconds(10), Map.of());
  }

  public EmbeddedOptions withName(String setName) {
    return new EmbeddedOptions(members, setName, directory, ports, electionTimeout, parameters);
  }

  /** Keeps the data there. A later start finds them, and takes the same ports. */
  public EmbeddedOptions withDirectory(Path kept) {
    return new EmbeddedOptions(
        members, name, kept.toAbsolutePath(), ports, electionTimeout, parameters);
  }

  public EmbeddedOptions withPorts(int... ofMembers) {
    List<Integer> all = IntStream.of(ofMembers).boxed().toList();
    return new EmbeddedOptions(members, name, directory, all, electionTimeout, parameters);
  }

  /** The silence after which a new set replaces a primary that is cut off. */
  public EmbeddedOptions withElectionTimeout(Duration timeout) {
    return new EmbeddedOptions(members, name, directory, ports, timeout, parameters);
  }

  /** Turns server-side JavaScript on, as {@code --javascript} does. */
  public EmbeddedOptions withJavaScript() {
    return withParameter("javascriptEnabled", true);
  }

  /** Sets a parameter on all members, as {@code --setParameter} does. */
  public EmbeddedOptions withParameter(String parameter, Object value) {
    Map<String, String> all = new HashMap<>(parameters);
    all.put(parameter, value.toString());
    return new EmbeddedOptions(members, name, directory, ports, electionTimeout, all);
  }
}
