// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.cluster;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCommandException;
import io.tapdb.driver.TapException;
import io.tapdb.driver.TapUri;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.bson.Document;

/** One member of a local set: a directory, a port, and a process while it runs. */
public final class LocalMember {
  static final String DOWN = "DOWN";
  static final int UNAUTHORIZED = 13;

  /** For a write that waits for a majority of members that have just started. */
  static final int LONG_TIMEOUT_MILLIS = 60_000;

  private static final String LOCK_FILE = "tapdb.lock";
  private static final String ERRORS = "tapdb.err";
  private static final String AT_EVERY_START = "WARNING: Using incubator modules";
  private static final String MAIN_CLASS = "io.tapdb.server.Main";
  private static final int NOT_YET_INITIALIZED = 94;

  /** A healthy member answers at once; a frozen one never does. */
  private static final int TIMEOUT_MILLIS = 5000;

  /** Questions about its state tell no secret, and have to work with an expired certificate too. */
  private static final Map<String, String> UNCHECKED_TLS =
      Map.of("tls", "true", "tlsAllowInvalidCertificates", "true");

  private final Path directory;
  private final int port;

  /** The options of its URI for TLS; empty without TLS. */
  private final Map<String, String> tls;

  LocalMember(Path directory, int port, boolean usesTls) {
    this(directory, port, usesTls ? UNCHECKED_TLS : Map.of());
  }

  private LocalMember(Path directory, int port, Map<String, String> tls) {
    this.tls = tls;
    this.directory = directory;
    this.port = port;
  }

  /** The same member, which has to show a certificate of this CA before it is sent anything. */
  LocalMember checkedBy(Path caFile) {
    return new LocalMember(directory, port, Map.of("tls", "true", "tlsCAFile", caFile.toString()));
  }

  public int port() {
    return port;
  }

  /** Its host name in the configuration. */
  public String host() {
    return Layout.ADDRESS + ":" + port;
  }

  Path log() {
    return directory.resolve("tapdb.log");
  }

  /** Where it serves its console, or did when it last ran. */
  Optional<URI> console() {
    return ConsoleAddress.in(log());
  }

  /** The live process that has locked the data directory, if any. */
  public OptionalLong pid() {
    try {
      long pid =
          Long.parseLong(
              Files.readString(directory.resolve(LOCK_FILE), StandardCharsets.US_ASCII).strip());
      boolean lives = ProcessHandle.of(pid).filter(LocalMember::isNode).isPresent();
      return lives ? OptionalLong.of(pid) : OptionalLong.empty();
    } catch (IOException | NumberFormatException never) {
      return OptionalLong.empty();
    }
  }

  /** The id of a dead process may have been reused by another program. */
  private static boolean isNode(ProcessHandle process) {
    return process
            .info()
            .arguments()
            .map(arguments -> List.of(arguments).contains(MAIN_CLASS))
            .orElseGet(() -> !isZombie(process.pid()))
        && process.isAlive();
  }

  /**
   * Whether a process has ended, and only waits to be reaped. Java calls it alive, and in a
   * container without an init process it stays. It holds its files until its last thread has ended.
   */
  private static boolean isZombie(long pid) {
    try {
      String status = Files.readString(Path.of("/proc", Long.toString(pid), "status"));
      return status.contains("\nState:\tZ") && status.contains("\nThreads:\t1\n");
    } catch (IOException unknown) {
      return false;
    }
  }

  /**
   * Starts the process without waiting for it.
   *
   * @param start the command that starts a node, without options
   * @param options further options
   * @param javaOptions JVM flags
   */
  Process start(List<String> start, List<String> options, String javaOptions) throws IOException {
    Layout.createPrivate(directory);
    List<String> command = new ArrayList<>(detachedCommand());
    command.addAll(start);
    command.addAll(List.of("--replSet", Layout.SET, "--dbpath", directory.toString()));
    command.addAll(List.of("--port", Integer.toString(port), "--logpath", log().toString()));
    command.addAll(options);
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectInput(new File("/dev/null"))
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(directory.resolve(ERRORS).toFile());
    builder.environment().remove("TAPDB_MEMBERS");
    builder
        .environment()
        .merge("TAPDB_JAVA_OPTS", javaOptions, (given, own) -> (own + " " + given).strip());
    return builder.start();
  }

  /**
   * A prefix that keeps Ctrl-C in this terminal from stopping the members, if the system has one.
   */
  private static List<String> detachedCommand() {
    for (String path : System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1)) {
      if (Files.isExecutable(Path.of(path, "setsid"))) {
        return List.of("setsid");
      }
    }
    return List.of();
  }

  /** Its standard error output since the last start, in one line. */
  String startupErrors() {
    try {
      List<String> said =
          Files.readString(directory.resolve(ERRORS))
              .lines()
              .filter(line -> !line.isBlank() && !line.startsWith(AT_EVERY_START))
              .toList();
      return said.isEmpty() ? "its log is " + log() : said.getLast();
    } catch (IOException unknown) {
      return "its log is " + log();
    }
  }

  /** A client that is connected to this member only. */
  public TapClient client(String database) {
    return client(database, TIMEOUT_MILLIS);
  }

  private TapClient client(String database, int timeoutMillis) {
    TapUri uri =
        TapUri.parse(
            "tapdb://"
                + host()
                + "/"
                + database
                + "?directConnection=true&appName=tapdb-cluster&serverSelectionTimeoutMS="
                + timeoutMillis
                + "&timeoutMS="
                + timeoutMillis);
    for (Map.Entry<String, String> option : tls.entrySet()) {
      uri = uri.withOption(option.getKey(), option.getValue());
    }
    return TapClient.connect(uri);
  }

  /** Its reply to a command; null if it does not answer. */
  Document ask(Document command) {
    return ask(command, TIMEOUT_MILLIS);
  }

  Document ask(Document command, int timeoutMillis) {
    try (TapClient client = client("admin", timeoutMillis)) {
      return client.database("admin").runCommand(command);
    } catch (TapCommandException refused) {
      throw refused;
    } catch (TapException silent) {
      return null;
    }
  }

  /** Its member state, such as PRIMARY; DOWN if it does not answer. */
  public String state() {
    Document status;
    try {
      status = ask(new Document("replSetGetStatus", 1));
    } catch (TapCommandException refused) {
      return switch (refused.code()) {
        case NOT_YET_INITIALIZED -> "STARTUP";
        case UNAUTHORIZED -> stateWithoutLogin();
        default -> "UNKNOWN";
      };
    }
    if (status == null) {
      return DOWN;
    }
    return status.getList("members", Document.class, List.of()).stream()
        .filter(row -> row.getBoolean("self", false))
        .map(row -> row.getString("stateStr"))
        .findFirst()
        .orElse("REMOVED");
  }

  /** Its state as far as {@code hello} shows it, so that no password is needed. */
  private String stateWithoutLogin() {
    Document hello = ask(new Document("hello", 1));
    if (hello == null) {
      return DOWN;
    }
    if (hello.getBoolean("isWritablePrimary", false)) {
      return "PRIMARY";
    }
    if (hello.getBoolean("secondary", false)) {
      return "SECONDARY";
    }
    if (hello.getBoolean("arbiterOnly", false)) {
      return "ARBITER";
    }
    return hello.containsKey("setName") ? "RECOVERING" : "STARTUP";
  }

  /** Whether it accepts writes. */
  public boolean isWritable() {
    return says("isWritablePrimary");
  }

  /**
   * Lets it end on SIGTERM without waiting for a secondary that can take over, if no login is
   * needed for that.
   */
  void expectNoSuccessor() {
    try {
      ask(new Document("setParameter", 1).append("shutdownTimeoutMillisForSignaledShutdown", 0));
    } catch (TapCommandException refused) {
      // it then waits for that timeout, or until it has lost its majority
    }
  }

  /** Whether a flag is set in its reply to {@code hello}. */
  private boolean says(String flag) {
    try {
      Document hello = ask(new Document("hello", 1));
      return hello != null && hello.getBoolean(flag, false);
    } catch (TapCommandException refused) {
      return false;
    }
  }

  /** Whether it answers, and whether it has a configuration. */
  Readiness readiness() {
    try {
      Document config = ask(new Document("replSetGetConfig", 1));
      return config == null ? Readiness.SILENT : Readiness.CONFIGURED;
    } catch (TapCommandException refused) {
      boolean isBlank =
          refused.code() == NOT_YET_INITIALIZED
              || (refused.code() == UNAUTHORIZED && stateWithoutLogin().equals("STARTUP"));
      return isBlank ? Readiness.BLANK : Readiness.CONFIGURED;
    }
  }

  /** Startup progress of a member. */
  enum Readiness {
    /** Does not answer. */
    SILENT,
    /** Answers, but has no configuration yet. */
    BLANK,
    /** Answers and has a configuration. */
    CONFIGURED
  }

  /**
   * Its entry in the output of {@code status}. A member that was started by hand may demand TLS.
   *
   * @param wasSpare whether it began as a spare, which it is for as long as it is hidden
   */
  Document row(boolean wasSpare) {
    OptionalLong pid = pid();
    String state = pid.isPresent() ? state() : DOWN;
    if (pid.isPresent() && state.equals(DOWN) && tls.isEmpty()) {
      return new LocalMember(directory, port, true).row(wasSpare);
    }
    Document row =
        new Document("pid", pid.isPresent() ? pid.getAsLong() : null)
            .append("port", port)
            .append("state", state)
            .append("host", host());
    if (wasSpare && state.equals("SECONDARY") && says("hidden")) {
      row.append("spare", true);
    }
    return !tls.isEmpty() && !state.equals(DOWN) ? row.append("tls", true) : row;
  }

  /** Server parameters as command-line options. */
  static List<String> asOptions(Map<String, String> parameters) {
    List<String> options = new ArrayList<>();
    parameters.forEach(
        (name, value) -> options.addAll(List.of("--setParameter", name + "=" + value)));
    return options;
  }
}
