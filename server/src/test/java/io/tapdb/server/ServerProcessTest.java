// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Json;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
@Tag("full")
class ServerProcessTest {
  @TempDir Path directory;

  @Test
  void aNodeStartsFromAConfigurationFileServesAndEndsCleanly() throws Exception {
    Path data = directory.resolve("deep/data");
    Path log = directory.resolve("node.log");
    Path config = directory.resolve("tapdb.conf");
    Files.writeString(
        config,
        """
        storage:
          dbPath: %s
        net:
          port: 0
          bindIp: 0.0.0.0
        replication:
          oplogSizeMB: 256
        systemLog:
          destination: file
          path: %s
          logAppend: true
        setParameter:
          cursorTimeoutMillis: 12345
        """
            .formatted(data, log));
    // without the build's unpacked library of RocksDB, so that the node has to unpack it
    List<String> flags = List.of("-Xmx256m", "-Djava.library.path=" + directory);
    try (ServerProcess node = ServerProcess.launch(flags, List.of("--config", config.toString()))) {
      node.awaitReady();
      assertThat(node.port()).isPositive();
      assertThat(node.out()).as("nothing but the ready line").hasSize(1);
      assertThat(Files.readString(log))
          .contains("Waiting for connections")
          .contains("Access control is off")
          .contains("0.0.0.0");
      try (RawClient client = node.client()) {
        client.ok("{insert: 'c', documents: [{_id: 1}]}");
      }
      checkSecondProcessIsRefused(node, data);
      checkNothingIsLeftIfItIsKilled(node, data);
      node.terminate();
      assertThat(node.exitCode()).isZero();
      assertThat(node.err()).singleElement().asString().contains("Access control is off", "--auth");
      assertThat(Files.readString(log)).contains("Shut down");
    }
    checkDataAreThere(data);
  }

  @Test
  void moreMemoryThanTheMachineHasIsAStartupWarning() throws Exception {
    List<String> flags =
        List.of(
            "-Xmx128m",
            "-Dtapdb.memory.wanted=64000",
            "-Dtapdb.memory.totalMB=64000",
            "-Dtapdb.memory.cacheMB=32",
            "-Dtapdb.memory.machineMB=23000");
    List<String> options = List.of("--dbpath=" + directory, "--port=0", "--memoryMB=64000");
    try (ServerProcess node = ServerProcess.launch(flags, options)) {
      node.awaitReady();
      try (RawClient client = node.client()) {
        assertThat(client.run("admin", Json.parse("{getLog: 'startupWarnings'}")).toString())
            .contains("--memoryMB is more than the machine", "64000", "23000");
      }
      node.terminate();
      assertThat(node.exitCode()).isZero();
      assertThat(node.err()).singleElement().asString().contains("WARNING", "beyond 23000 MiB");
    }
  }

  @Test
  void aNodeThatIsStoppedBeforeItServesEndsWithSuccess() throws Exception {
    Path data = directory.resolve("brief");
    try (ServerProcess node =
        ServerProcess.launch("128m", List.of("--dbpath", data.toString(), "--port", "0"))) {
      long deadline = System.nanoTime() + 60_000_000_000L;
      // the start creates the directory first
      while (!Files.exists(data) && node.isAlive()) {
        assertThat(System.nanoTime()).isLessThan(deadline);
        Thread.onSpinWait();
      }
      node.terminate();
      assertThat(node.exitCode()).as("%s", node.err()).isZero();
      assertThat(node.err()).isEmpty();
    }
  }

  private static void checkNothingIsLeftIfItIsKilled(ServerProcess node, Path data)
      throws Exception {
    assertThat(data.resolve("scratch/librocksdbjni-linux64.so")).doesNotExist();
    Path maps = Path.of("/proc/" + node.pid() + "/maps");
    if (Files.isReadable(maps)) {
      assertThat(Files.readString(maps))
          .containsPattern(data.toRealPath() + "/scratch/librocksdbjni.* \\(deleted\\)");
    }
  }

  private static void checkSecondProcessIsRefused(ServerProcess first, Path data) throws Exception {
    try (ServerProcess second =
        ServerProcess.launch("64m", List.of("--dbpath", data.toString(), "--port", "0"))) {
      assertThat(second.exitCode()).isNotZero();
      assertThat(second.err()).hasSize(1);
      assertThat(second.err().getFirst())
          .contains("in use by process " + first.pid())
          .contains(data.toString());
    }
    assertThat(first.isAlive()).isTrue();
  }

  private static void checkDataAreThere(Path data) throws Exception {
    try (ServerProcess node = ServerProcess.start("256m", data);
        RawClient client = node.client()) {
      assertThat(client.ok("{count: 'c'}").get("n").int32()).isEqualTo(1);
      assertThat(node.out()).noneMatch(line -> line.contains("Access control"));
      try (ServerProcess other =
          ServerProcess.launch(
              "64m",
              List.of(
                  "--dbpath",
                  data.resolveSibling("other").toString(),
                  "--port",
                  "" + node.port()))) {
        assertThat(other.exitCode()).isNotZero();
        assertThat(other.err()).hasSize(1);
        assertThat(other.err().getFirst())
            .contains("cannot listen on 127.0.0.1:" + node.port())
            .contains("another --port");
        assertThat(data.resolveSibling("other")).doesNotExist();
      }
    }
  }
}
