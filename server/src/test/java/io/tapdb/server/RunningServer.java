// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server;

import io.tapdb.replica.ReplicaNode;
import io.tapdb.server.config.SecurityOptions;
import io.tapdb.server.config.SecuritySetting;
import io.tapdb.server.config.ServerOptions;
import io.tapdb.server.log.ServerLog;
import io.tapdb.server.process.NodeProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A node on a free port, in the test's process. */
public final class RunningServer implements AutoCloseable {
  private static final int OPLOG_MEGABYTES = 256;

  private final NodeProcess process;

  private RunningServer(NodeProcess process) {
    this.process = process;
  }

  /** Starts a node with its data in that folder. */
  public static RunningServer start(Path folder, Map<String, String> parameters)
      throws IOException {
    return start(folder, parameters, Map.of());
  }

  /** Starts a node with these settings for logins and TLS. */
  public static RunningServer start(
      Path folder, Map<String, String> parameters, Map<SecuritySetting, String> security)
      throws IOException {
    ServerOptions options =
        new ServerOptions(
            "",
            folder.resolve("data"),
            0,
            ServerOptions.DEFAULT_BIND_ADDRESS,
            OPLOG_MEGABYTES,
            0,
            64,
            ServerOptions.ROCKSDB,
            folder.resolve("log"),
            parameters,
            new SecurityOptions(security));
    java.nio.file.Files.createDirectories(folder.resolve("data"));
    return new RunningServer(
        NodeProcess.start(options, List.of(), ServerLog.open(options.logFile())));
  }

  public int port() {
    return process.port();
  }

  public ReplicaNode node() {
    return process.node();
  }

  /** A client with its own connection. */
  public RawClient client() {
    return new RawClient(port());
  }

  @Override
  public void close() throws IOException {
    process.close();
  }
}
