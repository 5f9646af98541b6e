// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.shell.demo.TestNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("release")
@Timeout(300)
class StoppedClusterTest {
  private static final int LONGER_THAN_THE_TOOL_WAITS = 3_600_000;

  /** Below the ports that the system gives to clients. */
  private static int freePair() {
    return IntStream.range(28_700, 29_000)
        .filter(port -> isFree(port) && isFree(port + 1))
        .findFirst()
        .orElseThrow();
  }

  private static boolean isFree(int port) {
    try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return socket.isBound();
    } catch (IOException taken) {
      return false;
    }
  }

  @Test
  void thePrimaryDoesNotWaitForASuccessorThatHasBeenStopped(@TempDir Path directory)
      throws Exception {
    Map<String, String> parameters =
        Map.of("shutdownTimeoutMillisForSignaledShutdown", "" + LONGER_THAN_THE_TOOL_WAITS);
    LocalCluster set =
        new LocalCluster(
            directory, new Layout(2, false, freePair(), parameters), TestNode.command());
    try {
      LocalMember primary = set.start();
      Document config =
          primary.ask(new Document("replSetGetConfig", 1)).get("config", Document.class);
      config.append("version", config.getInteger("version") + 1).remove("term");
      config
          .get("settings", Document.class)
          .append("electionTimeoutMillis", LONGER_THAN_THE_TOOL_WAITS);
      assertThat(
              primary.ask(new Document("replSetReconfig", config), LocalMember.LONG_TIMEOUT_MILLIS))
          .isNotNull();

      set.stop();

      assertThat(set.isRunning()).isFalse();
    } finally {
      set.kill();
    }
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void aMemberThatEndsDuringAStartIsStartedThoughNobodyReapsIt(@TempDir Path directory)
      throws Exception {
    int port = freePair();
    LocalCluster set =
        new LocalCluster(directory, new Layout(1, false, port, Map.of()), TestNode.command());
    // the child looks like a node, and ends with its input; sleep never reaps it
    String script =
        "exec 3<&0; sh -c 'echo $$; read line' io.tapdb.server.Main <&3 & exec sleep 300";
    Process parent = new ProcessBuilder("sh", "-c", script).start();
    try {
      Path data = Files.createDirectory(directory.resolve("" + port));
      Files.writeString(data.resolve("tapdb.lock"), parent.inputReader().readLine());
      FutureTask<LocalMember> start = new FutureTask<>(set::start);
      try (ServerSocket silent = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
        Thread.ofPlatform().daemon().start(start);
        silent.accept().close();
      }

      parent.getOutputStream().close();

      assertThat(start.get().state()).isEqualTo("PRIMARY");
    } finally {
      parent.destroyForcibly().waitFor();
      set.kill();
    }
  }
}
