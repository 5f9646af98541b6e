// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.product;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tapdb.perf.node.Leftovers;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A PostgreSQL server of its own, on a free port of the loopback address. It has the default
 * settings, except for as much memory as a node has for its cache and its sorts.
 */
public final class PostgresServer implements Closeable {
  /** What a benchmark says if it runs without PostgreSQL. */
  public static final String MISSING =
      "without PostgreSQL, which Debian has as the package postgresql";

  private static final Path DEBIAN = Path.of("/usr/lib/postgresql");
  private static final String MEMORY = "-c shared_buffers=1GB -c work_mem=100MB";

  /** PostgreSQL refuses to run as root. */
  private static final boolean IS_ROOT = System.getProperty("user.name").equals("root");

  private final Path programs;
  private final Path directory;
  private final int port;

  /** Starts a server in an empty directory that any user can reach. */
  public PostgresServer(Path programs, Path directory) throws IOException {
    this(programs, directory, freePort());
    run("initdb", "--username=bench", "--auth=trust", "--no-locale", "--no-sync");
    start();
  }

  private PostgresServer(Path programs, Path directory, int port) throws IOException {
    this.programs = programs;
    this.directory = directory;
    this.port = port;
    if (IS_ROOT) {
      Files.setOwner(
          directory,
          directory
              .getFileSystem()
              .getUserPrincipalLookupService()
              .lookupPrincipalByName("nobody"));
    }
  }

  private static int freePort() throws IOException {
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return free.getLocalPort();
    }
  }

  private void start() throws IOException {
    String options = "-h 127.0.0.1 -k '' -p " + port + " " + MEMORY;
    run("pg_ctl", "--log=" + directory.resolve("log"), "--options=" + options, "start");
    Leftovers.add(this);
  }

  /**
   * Runs {@code pg_basebackup} with these options, into an empty directory that any user can reach.
   */
  public void baseBackup(Path into, String... options) throws IOException {
    List<String> arguments = new ArrayList<>(List.of(options));
    arguments.addAll(List.of("--host=127.0.0.1", "--port=" + port, "--username=bench"));
    arguments.add("--checkpoint=fast");
    new PostgresServer(programs, into, 0).run("pg_basebackup", arguments.toArray(String[]::new));
  }

  /** Starts a standby of this server in an empty directory that any user can reach. */
  public PostgresServer standby(Path in) throws IOException {
    baseBackup(in, "--write-recovery-conf");
    PostgresServer standby = new PostgresServer(programs, in, freePort());
    standby.start();
    return standby;
  }

  /** The directory of the programs of the newest version that Debian's packages have installed. */
  public static Optional<Path> installed() throws IOException {
    if (!Files.isDirectory(DEBIAN)) {
      return Optional.empty();
    }
    try (Stream<Path> versions = Files.list(DEBIAN)) {
      return versions
          .map(version -> version.resolve("bin"))
          .filter(programs -> Files.isExecutable(programs.resolve("initdb")))
          .max(Comparator.naturalOrder());
    }
  }

  public Connection connect() throws SQLException {
    return DriverManager.getConnection(
        "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=bench&socketTimeout=600");
  }

  private void run(String program, String... arguments) throws IOException {
    List<String> command = new ArrayList<>();
    if (IS_ROOT) {
      command.addAll(List.of("runuser", "-u", "nobody", "--"));
    }
    command.add(programs.resolve(program).toString());
    command.add("--pgdata=" + directory.resolve("data"));
    command.addAll(List.of(arguments));
    Process process =
        new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    if (process.onExit().join().exitValue() != 0) {
      throw new IOException(program + " failed: " + output);
    }
  }

  @Override
  public void close() throws IOException {
    run("pg_ctl", "--mode=immediate", "stop");
    Leftovers.remove(this);
  }
}
