// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.cluster;

import io.tapdb.shell.cli.Connection;
import io.tapdb.shell.print.Plural;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.bson.Document;
import org.bson.json.JsonMode;
import org.bson.json.JsonWriterSettings;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code tapdb cluster}: manages a replica set on this machine. */
@Command(
    name = "cluster",
    description = "A replica set on this machine, each member in a process of its own.",
    mixinStandardHelpOptions = true,
    sortOptions = false)
public final class ClusterCommand implements Runnable {
  private static final int DEFAULT_MEMBERS = 3;
  private static final int MAX_MEMBERS = 7;
  private static final int DEFAULT_PORT = 27017;
  private static final int HIGHEST_PORT = 65_535;
  private static final int MIN_MEMORY_MEGABYTES = 768;

  @Spec private CommandSpec spec;

  @Override
  public void run() {
    throw new ParameterException(
        spec.commandLine(), "what is to be done: start, status or stop is missing");
  }

  /** The set that a command refers to. */
  static final class Place {
    @Option(
        names = "--base-port",
        paramLabel = "N",
        description = "port of the first member; the others follow (default: 27017)")
    private Integer basePort;

    @Option(
        names = "--dir",
        paramLabel = "DIR",
        description =
            "directory of the set; data and log of a member are in DIR/PORT"
                + " (default: .tapdb/cluster-PORT in the home directory)")
    private Path dir;

    Path directory() {
      if (dir != null) {
        return dir;
      }
      String home = System.getenv("HOME");
      return Path.of(
          home == null ? System.getProperty("user.home") : home,
          ".tapdb",
          "cluster-" + (basePort == null ? DEFAULT_PORT : basePort));
    }

    /** The set that was created in the directory, if any. */
    Optional<Layout> kept() throws IOException {
      Optional<Layout> kept = Layout.read(directory());
      if (kept.isPresent() && basePort != null && basePort != kept.get().basePort()) {
        throw new ClusterFailure(
            directory()
                + " holds a set from port "
                + kept.get().basePort()
                + " on, not "
                + basePort);
      }
      return kept;
    }

    LocalCluster existing() throws IOException {
      Layout layout =
          kept()
              .orElseThrow(
                  () ->
                      new ClusterFailure(
                          "there is no set in " + directory() + "; start one, or give its --dir"));
      return new LocalCluster(directory(), layout, List.of());
    }
  }

  /** What protects a set; once it is on, it stays on. */
  static final class Security {
    @Option(
        names = "--auth",
        description =
            "turns access control on: creates a key for the members and the user root, whose password is in DIR/password")
    private boolean auth;

    @Option(
        names = "--tls",
        description =
            "requires TLS of clients, members and consoles: creates a CA, DIR/tls/ca.pem, and a certificate for this machine")
    private boolean tls;
  }

  /** Options that are passed on to the members. */
  static final class MemberOptions {
    @Option(
        names = "--setParameter",
        paramLabel = "K=V",
        description = "sets a parameter of all members; can be repeated")
    private Map<String, String> parameters = new LinkedHashMap<>();

    @Option(
        names = "--memoryMB",
        paramLabel = "N",
        description = "memory of each data-bearing member, or N%% of the machine's")
    private String memory = "";

    /** The value is kept, so one that a member refuses would prevent its later starts too. */
    private boolean hasValidMemory() {
      return memory.matches("[1-9][0-9]{0,7}")
          ? Integer.parseInt(memory) >= MIN_MEMORY_MEGABYTES
          : memory.isEmpty() || memory.matches("([1-9][0-9]?|100)%");
    }
  }

  /** Refuses invalid combinations of options. */
  private void check(Layout layout) {
    if (layout.arbiter() && layout.members() < 2) {
      throw new ParameterException(
          spec.commandLine(), "--arbiter needs at least one data-bearing member");
    }
    if (layout.basePort() < 1 || layout.basePort() + layout.nodes() - 1 > HIGHEST_PORT) {
      throw new ParameterException(
          spec.commandLine(), "--base-port is too high for the ports of all members");
    }
  }

  @Command(
      name = "start",
      description = "Starts a set, or its members that are down, and waits for a writable primary.",
      mixinStandardHelpOptions = true,
      sortOptions = false)
  int start(
      @Mixin Place place,
      @Option(
              names = "--members",
              paramLabel = "N",
              converter = MemberCount.class,
              description = "number of members, including the arbiter (default: 3)")
          Integer members,
      @Option(names = "--arbiter", description = "makes the last member an arbiter")
          boolean arbiter,
      @Option(
              names = "--spares",
              paramLabel = "N",
              description = "adds spare members, which take the vote of a removed one (default: 0)")
          int spares,
      @Mixin Security security,
      @Mixin MemberOptions each)
      throws InterruptedException {
    String launcher = System.getProperty("tapdb.launcher");
    if (launcher == null) {
      return Connection.failed("a set has to be started by ./tapdb");
    }
    if (spares < 0 || spares > MAX_MEMBERS) {
      throw new ParameterException(spec.commandLine(), "--spares must be from 0 to " + MAX_MEMBERS);
    }
    if (!each.hasValidMemory()) {
      throw new ParameterException(
          spec.commandLine(),
          "--memoryMB takes a number from " + MIN_MEMORY_MEGABYTES + " on, or a percentage");
    }
    try {
      Layout given =
          new Layout(
              asked(members),
              arbiter,
              0,
              each.parameters,
              security.auth,
              spares,
              each.memory,
              security.tls);
      LocalCluster set =
          new LocalCluster(place.directory(), layout(place, given), List.of(launcher, "start"));
      boolean wasRunning = set.isRunning();
      LocalMember primary = set.start();
      tell(set, primary, place.directory().toAbsolutePath(), launcher);
      if (wasRunning) {
        tellWhatNeedsARestart(each);
      }
      return 0;
    } catch (ClusterFailure | IOException failed) {
      return Connection.failed(failed.getMessage());
    }
  }

  private static void tellWhatNeedsARestart(MemberOptions each) {
    if (!each.parameters.isEmpty()) {
      System.out.println(
          "Members that were running get the parameters at their next start; the command setParameter changes them at once.");
    }
    if (!each.memory.isEmpty()) {
      System.out.println("Members that were running get --memoryMB at their next start.");
    }
  }

  /** Requested number of members; 0 if not given. */
  private int asked(Integer members) {
    if (members != null && (members < 1 || members > MAX_MEMBERS)) {
      throw new ParameterException(
          spec.commandLine(), "--members must be from 1 to " + MAX_MEMBERS);
    }
    return members == null ? 0 : members;
  }

  /**
   * The layout from the options; options that were not given keep their values from an existing
   * set.
   */
  private Layout layout(Place place, Layout asked) throws IOException {
    Optional<Layout> kept = place.kept();
    if (kept.isEmpty()) {
      Layout fresh =
          new Layout(
              asked.members() == 0 ? DEFAULT_MEMBERS : asked.members(),
              asked.arbiter(),
              place.basePort == null ? DEFAULT_PORT : place.basePort,
              asked.parameters(),
              asked.auth(),
              asked.spares(),
              asked.memory(),
              asked.tls());
      check(fresh);
      return fresh;
    }
    Layout there = kept.get();
    boolean other = asked.members() != 0 && asked.members() != there.members();
    other |= asked.spares() != 0 && asked.spares() != there.spares();
    if (other || (asked.arbiter() && !there.arbiter())) {
      throw new ClusterFailure(
          place.directory()
              + " holds a set of "
              + Plural.of(there.members(), "member")
              + (asked.spares() == 0 ? "" : " and " + spares(there))
              + (there.arbiter() ? " with an arbiter" : " without an arbiter")
              + "; give another --dir, or delete the directory");
    }
    if (asked.auth() && !there.auth()) {
      refuseIfRunning(place, "access control", "--auth");
    }
    if (asked.tls() && !there.tls()) {
      refuseIfRunning(place, "TLS", "--tls");
    }
    Map<String, String> parameters = new LinkedHashMap<>(there.parameters());
    parameters.putAll(asked.parameters());
    return new Layout(
        there.members(),
        there.arbiter(),
        there.basePort(),
        parameters,
        there.auth() || asked.auth(),
        there.spares(),
        asked.memory().isEmpty() ? there.memory() : asked.memory(),
        there.tls() || asked.tls());
  }

  /** Members that run without a protection could not talk to those that start with it. */
  private static void refuseIfRunning(Place place, String protection, String option)
      throws IOException {
    if (place.existing().isRunning()) {
      throw new ClusterFailure(
          "the set in "
              + place.directory()
              + " runs without "
              + protection
              + "; stop it, then start it with "
              + option);
    }
  }

  private static String spares(Layout layout) {
    return Plural.of(layout.spares(), "spare");
  }

  private static void tell(LocalCluster set, LocalMember primary, Path directory, String launcher) {
    Layout layout = set.layout();
    System.out.println(
        "The set "
            + Layout.SET
            + " of "
            + Plural.of(layout.members(), "member")
            + (layout.spares() == 0 ? "" : " and " + spares(layout))
            + " is up; "
            + primary.host()
            + " is primary. Data and logs are in "
            + directory);
    set.consoles().ifPresent(System.out::println);
    new Directions(layout, directory, launcher).lines().forEach(System.out::println);
  }

  @Command(
      name = "status",
      description = "Shows pid, port, state and host of each member; fails without a primary.",
      mixinStandardHelpOptions = true,
      sortOptions = false)
  int status(
      @Mixin Place place,
      @Option(names = "--json", description = "as one line of JSON") boolean json) {
    LocalCluster set;
    List<Document> rows;
    try {
      set = place.existing();
      rows = set.status();
    } catch (ClusterFailure | IOException failed) {
      return Connection.failed(failed.getMessage());
    }
    if (json) {
      System.out.println(asJson(rows));
    } else {
      rows.forEach(row -> System.out.println(line(row)));
    }
    for (Document row : rows) {
      if (row.get("pid") != null && LocalMember.DOWN.equals(row.get("state"))) {
        System.err.println(
            "tapdb: the member on port "
                + row.get("port")
                + " runs but does not answer: it is starting or frozen, or its TLS demands a client certificate");
      }
    }
    if (!json && !set.layout().tls() && rows.stream().anyMatch(row -> row.containsKey("tls"))) {
      System.err.println("tapdb: members require TLS; connect with --tls");
    }
    boolean led = rows.stream().anyMatch(row -> "PRIMARY".equals(row.get("state")));
    return led ? 0 : Connection.FAILED;
  }

  private static String line(Document row) {
    return String.format(
        Locale.ROOT,
        "%-8s %-6s %-10s %s",
        row.get("pid") == null ? "-" : row.get("pid"),
        row.get("port"),
        row.containsKey("spare") ? "SPARE" : row.get("state"),
        row.get("host"));
  }

  private static String asJson(List<Document> rows) {
    JsonWriterSettings relaxed = JsonWriterSettings.builder().outputMode(JsonMode.RELAXED).build();
    return rows.stream().map(row -> row.toJson(relaxed)).toList().toString();
  }

  @Command(
      name = "stop",
      description = "Stops all members and keeps their data.",
      mixinStandardHelpOptions = true,
      sortOptions = false)
  int stop(@Mixin Place place) throws InterruptedException {
    try {
      place.existing().stop();
      System.out.println("All members have ended; their data are in " + place.directory());
      return 0;
    } catch (ClusterFailure | IOException failed) {
      return Connection.failed(failed.getMessage());
    }
  }
}
