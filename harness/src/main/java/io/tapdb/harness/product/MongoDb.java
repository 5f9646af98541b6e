// SPDX-License-Identifier: Apache-2.0
package io.tapdb.harness.product;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tapdb.harness.node.ChildProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An installation of MongoDB.
 *
 * @param mongod the server's program; the router and the tools are beside it
 */
public record MongoDb(Path mongod) implements Product {
  /** Why something that needs MongoDB is left out. */
  public static final String MISSING = "not run, because TAPDB_MONGOD names no mongod";

  /** With the quotes of its JSON log, so that it is not taken for a node and validated. */
  private static final String READY = "\"Waiting for connections\"";

  /** The installation that the environment variable {@code TAPDB_MONGOD} names. */
  public static Optional<MongoDb> installed() {
    return Optional.ofNullable(System.getenv("TAPDB_MONGOD"))
        .filter(path -> !path.isEmpty())
        .map(path -> new MongoDb(Path.of(path)));
  }

  @Override
  public ChildProcess start(List<String> options) throws IOException {
    return startServer(mongod, options);
  }

  /** Starts the router of a sharded cluster and waits until it listens. */
  public ChildProcess startRouter(List<String> options) throws IOException {
    return startServer(mongod.resolveSibling("mongos"), options);
  }

  private static ChildProcess startServer(Path program, List<String> options) throws IOException {
    List<String> command = new ArrayList<>(List.of(program.toString(), "--nounixsocket"));
    command.addAll(options);
    return ChildProcess.start(command, Map.of(), READY);
  }

  /** The cache that mongod chooses on a machine with this much memory. */
  @Override
  public String memoryOption(int megabytes) {
    return "--wiredTigerCacheSizeGB=" + Math.max(0.25, (megabytes / 1024.0 - 1) / 2);
  }

  /** The command line of a tool such as {@code mongodump}. */
  public ProcessBuilder tool(String name, String... arguments) {
    List<String> command = new ArrayList<>(List.of(mongod.resolveSibling(name).toString()));
    command.addAll(List.of(arguments));
    return new ProcessBuilder(command);
  }

  /** Runs a tool and returns what it has printed; if it fails, the exception has that. */
  public String run(String name, String... arguments) throws IOException {
    Process process = tool(name, arguments).redirectErrorStream(true).start();
    process.getOutputStream().close();
    String printed = new String(process.getInputStream().readAllBytes(), UTF_8);
    int status = process.onExit().join().exitValue();
    if (status != 0) {
      throw new IOException(name + " ended with " + status + ":\n" + printed);
    }
    return printed;
  }
}
