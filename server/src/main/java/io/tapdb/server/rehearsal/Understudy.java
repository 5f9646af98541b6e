// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.rehearsal;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.engine.io.FileTrees;
import io.tapdb.server.config.SecurityOptions;
import io.tapdb.server.config.ServerOptions;
import io.tapdb.server.log.ServerLog;
import io.tapdb.server.process.Hosting;
import io.tapdb.server.process.NodeProcess;
import java.io.Closeable;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * The primary of a set of one, inside this JVM. It shares the compiled code with the real node, and
 * nothing else: it has its own directory, threads, log and counters, and takes no other clients.
 */
final class Understudy implements Closeable {
  /** Its limits follow from that; {@link Script} needs a small part. */
  private static final long HEAP_BYTES = 128L << 20;

  private static final long OPLOG_MEGABYTES = 64;
  private static final long CACHE_MEGABYTES = 8;

  /** Only a name in its configuration: a guest takes that for its own without asking. */
  private static final int PORT = 1;

  private static final int PATIENCE_MILLIS = 30_000;
  private static final int POLL_MILLIS = 10;
  private static final int SESSION_ID_BYTES = 16;

  private final Path directory;
  private final RandomGenerator random;
  private ServerLog log;
  private NodeProcess process;

  /** Starts nothing yet; closing deletes the directory. */
  Understudy(Path directory, RandomGenerator random) {
    this.directory = directory;
    this.random = random;
  }

  /** Starts the node, and waits until it takes writes. */
  void start() throws IOException, InterruptedException {
    log = ServerLog.apart(Files.createDirectories(directory).resolve("log"));
    ServerOptions options =
        new ServerOptions(
            "rehearsal",
            directory.resolve("data"),
            PORT,
            ServerOptions.DEFAULT_BIND_ADDRESS,
            OPLOG_MEGABYTES,
            0,
            CACHE_MEGABYTES,
            ServerOptions.ROCKSDB,
            null,
            Map.of(),
            SecurityOptions.NONE);
    // after a fault its requests fail or time out, which ends the rehearsal
    Hosting guest = new Hosting(true, true, true, HEAP_BYTES, code -> {}, fault -> {});
    process = NodeProcess.unreachable(options, log, guest);
    try (ScriptClient client = connect()) {
      String host = options.bindAddress() + ":" + PORT;
      String config = "{_id: 'rehearsal', members: [{_id: 0, host: '" + host + "'}]}";
      client.call("admin", new DocWriter().put("replSetInitiate", Json.parse(config)));
    }
    awaitElection();
  }

  /** Steps down and is elected again. */
  void reelect() throws IOException, InterruptedException {
    try (ScriptClient client = connect()) {
      client.call(
          "admin",
          new DocWriter()
              .put("replSetStepDown", 60)
              .put("force", true)
              .put("secondaryCatchUpPeriodSecs", 0));
      client.call("admin", new DocWriter().put("replSetFreeze", 0));
    }
    awaitElection();
  }

  private void awaitElection() throws IOException, InterruptedException {
    for (int waited = 0; !process.node().membership().view().isWritable(); waited += POLL_MILLIS) {
      if (waited > PATIENCE_MILLIS) {
        throw new IOException("the understudy was not elected");
      }
      Thread.sleep(POLL_MILLIS);
    }
  }

  /** A client at a real socket, since Netty's code for those is to be compiled too. */
  ScriptClient connect() throws IOException {
    Socket socket = new Socket();
    try {
      socket.setTcpNoDelay(true);
      socket.setSoTimeout(PATIENCE_MILLIS);
      process.connect(socket);
      byte[] session = new byte[SESSION_ID_BYTES];
      random.nextBytes(session);
      ScriptClient client = new ScriptClient(socket, session);
      client.greet();
      return client;
    } catch (IOException | RuntimeException failed) {
      socket.close();
      throw failed;
    }
  }

  @Override
  public void close() throws IOException {
    try {
      if (process != null) {
        process.end(NodeProcess.Ending.CRASH);
      }
    } finally {
      if (log != null) {
        log.close();
      }
    }
    FileTrees.delete(directory);
  }
}
