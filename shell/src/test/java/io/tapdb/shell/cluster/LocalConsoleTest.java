// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.shell.demo.TestNode;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
@Timeout(300)
final class LocalConsoleTest {
  @TempDir private Path directory;

  private static ServerSocket take(int port) throws IOException {
    return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
  }

  @Test
  void aConsoleMovesIfItsPortIsTaken() throws Exception {
    int port;
    try (ServerSocket free = take(0)) {
      port = free.getLocalPort();
    }
    LocalCluster set =
        new LocalCluster(directory, new Layout(1, false, port, Map.of()), TestNode.command());
    try {
      URI first = set.start().console().orElseThrow();
      set.kill();
      try (ServerSocket taken = take(first.getPort())) {
        URI second = set.start().console().orElseThrow();
        assertThat(second.getPort()).isNotEqualTo(taken.getLocalPort());
        assertThat(set.consoles().orElseThrow()).endsWith(second.toString());
        try (InputStream probe = second.resolve("ready").toURL().openStream()) {
          assertThat(probe).hasContent("ready\n");
        }
      }
    } finally {
      set.kill();
    }
  }
}
