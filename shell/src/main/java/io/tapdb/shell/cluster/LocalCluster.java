// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.cluster;

import io.tapdb.driver.TapCommandException;
import io.tapdb.shell.cluster.LocalMember.Readiness;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.bson.Document;

/** A replica set on this machine, in one directory, with a process for each member. */
public final class LocalCluster {
  private static final int TIMEOUT_SECONDS = 90;
  private static final int END_SECONDS = 60;
  private static final int POLL_MILLIS = 100;
  private static final int CONSOLE_LOOKS = 100;
  private static final String HTTP_PORT = "--httpPort";
  private static final int ANY_PORT = 0;
  private static final int ALREADY_INITIALIZED = 23;
  private static final int CONFIGURATION_IN_PROGRESS = 109;

  /** Members of sets up to this size get the default memory, a quarter of the machine. */
  private static final int MEMBERS_OF_FULL_SIZE = 3;

  /** The members of a larger set share as much. */
  private static final int PERCENT_OF_A_SET = 75;

  private final Path directory;
  private final Layout layout;
  private final List<String> start;
  private final List<LocalMember> members = new ArrayList<>();

  /**
   * A set that may or may not be running.
   *
   * @param start the command that starts a node, without options
   */
  public LocalCluster(Path directory, Layout layout, List<String> start) {
    this.directory = directory.toAbsolutePath();
    this.layout = layout;
    this.start = start;
    for (int port : layout.ports()) {
      members.add(
          new LocalMember(this.directory.resolve(Integer.toString(port)), port, layout.tls()));
    }
  }

  public List<LocalMember> members() {
    return members;
  }

  public Layout layout() {
    return layout;
  }

  /**
   * Starts the members that are down, initiates the set if necessary, and waits for a primary.
   *
   * @return the primary
   */
  public LocalMember start() throws IOException, InterruptedException {
    layout.write(directory);
    LocalTls tls = new LocalTls(directory);
    if (layout.tls()) {
      tls.prepare(Instant.now(), !isRunning());
    }
    startMissing();
    await(
        this::initiateOnce,
        "the members do not answer; their logs are in the directories of " + directory);
    LocalMember primary = awaitPrimary();
    if (layout.auth()) {
      new LocalAccess(directory)
          .createUserOnce(layout.tls() ? primary.checkedBy(tls.caFile()) : primary);
    }
    return primary;
  }

  /** Starts the members that are down and waits until all answer. */
  public void startMissing() throws IOException, InterruptedException {
    Map<LocalMember, Process> started = new LinkedHashMap<>();
    for (LocalMember member : members) {
      if (member.pid().isEmpty()) {
        started.put(member, startOne(member));
      }
    }
    for (LocalMember member : members) {
      boolean isUp = comesUp(member, started.get(member));
      if (!isUp && !started.containsKey(member)) {
        // it was still ending when the others were started
        isUp = comesUp(member, startOne(member));
      }
      if (!isUp && member.startupErrors().contains(HTTP_PORT)) {
        isUp = comesUp(member, startOne(members.indexOf(member), ANY_PORT));
      }
      if (!isUp) {
        throw new ClusterFailure(
            "the member on port " + member.port() + " did not start: " + member.startupErrors());
      }
    }
  }

  /**
   * Waits until a member answers; false if it ends instead.
   *
   * @param process null if it was running before
   */
  private static boolean comesUp(LocalMember member, Process process) throws InterruptedException {
    BooleanSupplier hasEnded = () -> process == null ? member.pid().isEmpty() : !process.isAlive();
    await(
        () -> hasEnded.getAsBoolean() || member.readiness() != Readiness.SILENT,
        "the member on port " + member.port() + " does not answer; its log is " + member.log());
    // the console's port opens just after the member's own
    for (int look = 0;
        look < CONSOLE_LOOKS && process != null && process.isAlive() && member.console().isEmpty();
        look++) {
      Thread.sleep(POLL_MILLIS);
    }
    return !hasEnded.getAsBoolean();
  }

  /** A line for people with the addresses of the members' consoles, if any has one. */
  public Optional<String> consoles() {
    // an arbiter has no users who could log in
    return members.stream()
        .filter(member -> !layout.auth() || !layout.isArbiter(members.indexOf(member)))
        .flatMap(member -> member.console().stream())
        .map(URI::toString)
        .reduce((some, next) -> some + "  " + next)
        .map(all -> "See the set in a browser:  " + all);
  }

  /** The console gets the same address as before, so that a page that is still open goes on. */
  private Process startOne(LocalMember member) throws IOException {
    return startOne(members.indexOf(member), member.console().map(URI::getPort).orElse(ANY_PORT));
  }

  private Process startOne(int number, int httpPort) throws IOException {
    List<String> options = new ArrayList<>(LocalMember.asOptions(layout.parameters()));
    options.addAll(List.of(HTTP_PORT, Integer.toString(httpPort)));
    if (layout.auth()) {
      options.addAll(new LocalAccess(directory).options());
    }
    if (layout.tls()) {
      options.addAll(new LocalTls(directory).options());
    }
    String javaOptions = "";
    if (layout.isArbiter(number)) {
      options.addAll(List.of("--cacheSizeMB", "64", "--oplogSize", "64"));
      javaOptions = "-Xmx256m";
    } else if (!layout.memory().isEmpty()) {
      options.addAll(List.of("--memoryMB", layout.memory()));
    } else if (layout.nodes() > MEMBERS_OF_FULL_SIZE) {
      options.addAll(List.of("--memoryMB", PERCENT_OF_A_SET / layout.nodes() + "%"));
    }
    return members.get(number).start(start, options, javaOptions);
  }

  /**
   * Initiates the set through its first member, unless a member has a configuration already.
   *
   * @return false if that has to be tried again: a member that does not answer in time may have one
   */
  private boolean initiateOnce() {
    List<Readiness> all = members.stream().map(LocalMember::readiness).toList();
    if (all.contains(Readiness.CONFIGURED) || all.contains(Readiness.SILENT)) {
      return all.contains(Readiness.CONFIGURED);
    }
    try {
      return members.getFirst().ask(new Document("replSetInitiate", layout.configuration()))
          != null;
    } catch (TapCommandException refused) {
      return switch (refused.code()) {
        case ALREADY_INITIALIZED -> true;
        case CONFIGURATION_IN_PROGRESS -> false;
        default ->
            throw new ClusterFailure("the set could not be initiated: " + refused.getMessage());
      };
    }
  }

  /** Waits for a member that accepts writes. */
  public LocalMember awaitPrimary() throws InterruptedException {
    List<LocalMember> found = new ArrayList<>();
    await(
        () -> primary().map(found::add).isPresent(),
        "no member became primary; their logs are in the directories of " + directory);
    return found.getFirst();
  }

  /** Whether any member runs. */
  boolean isRunning() {
    return members.stream().anyMatch(member -> member.pid().isPresent());
  }

  /** The member that accepts writes, if any. */
  public Optional<LocalMember> primary() {
    return members.stream()
        .filter(member -> member.pid().isPresent() && member.isWritable())
        .findFirst();
  }

  /** One document per member, as {@code status} shows it. */
  List<Document> status() {
    return members.parallelStream()
        .map(member -> member.row(layout.isSpare(member.port())))
        .toList();
  }

  /** Stops all members: secondaries first, which avoids an election, and the arbiter last. */
  public void stop() throws InterruptedException {
    Optional<LocalMember> primary = primary();
    List<LocalMember> order = new ArrayList<>(members);
    primary.ifPresent(
        member -> {
          order.remove(member);
          order.add(member);
        });
    if (layout.arbiter()) {
      LocalMember arbiter = members.get(layout.members() - 1);
      order.remove(arbiter);
      order.add(arbiter);
    }
    if (!layout.auth()) {
      primary.ifPresent(LocalMember::expectNoSuccessor);
    }
    for (LocalMember member : order) {
      stop(member);
    }
  }

  /** Kills all members at once and waits until their processes are gone. */
  public void kill() {
    List<ProcessHandle> killed = new ArrayList<>();
    for (LocalMember member : members) {
      member
          .pid()
          .ifPresent(
              pid ->
                  ProcessHandle.of(pid)
                      .ifPresent(
                          process -> {
                            process.destroyForcibly();
                            killed.add(process);
                          }));
    }
    killed.forEach(process -> process.onExit().join());
  }

  private static void stop(LocalMember member) throws InterruptedException {
    member.pid().ifPresent(pid -> ProcessHandle.of(pid).ifPresent(ProcessHandle::destroy));
    await(
        END_SECONDS,
        () -> member.pid().isEmpty(),
        "the member on port " + member.port() + " does not end; its log is " + member.log());
  }

  private static void await(BooleanSupplier condition, String otherwise)
      throws InterruptedException {
    await(TIMEOUT_SECONDS, condition, otherwise);
  }

  private static void await(int seconds, BooleanSupplier condition, String otherwise)
      throws InterruptedException {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() > deadline) {
        throw new ClusterFailure(otherwise);
      }
      Thread.sleep(POLL_MILLIS);
    }
  }
}
