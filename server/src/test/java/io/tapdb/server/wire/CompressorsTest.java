// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.FieldCursor;
import io.tapdb.replica.port.NodeLog;
import io.tapdb.server.ServerProcess;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The compressors of a node whose process cannot use the system's temporary directory. */
@Timeout(120)
@Tag("full")
class CompressorsTest {
  private static final String NOWHERE = "-Djava.io.tmpdir=/proc/nowhere";
  private static final String HELLO = "{hello: 1, compression: ['snappy', 'zstd', 'zlib']}";

  @TempDir private Path directory;

  @Test
  void theOperatorsListChoosesAmongThoseThatWork() {
    List<NodeLog.Event> warnings = new ArrayList<>();
    List<String> usable = List.of("zstd", "zlib");
    assertThat(Compressors.choose("ZLIB, snappy,zstd", usable, warnings::add))
        .containsExactly("zlib", "zstd");
    assertThat(Compressors.choose("disabled", usable, warnings::add)).isEmpty();
    assertThat(warnings).isEmpty();
    assertThat(Compressors.choose("lzma,zstd", usable, warnings::add)).containsExactly("zstd");
    assertThat(warnings).hasSize(1);
  }

  @Test
  void librariesAreLoadedFromTheDataDirectory() throws Exception {
    try (ServerProcess node = ServerProcess.withFlags(directory, NOWHERE);
        WireClient client = new WireClient(node.port())) {
      assertThat(offered(client)).containsExactly("snappy", "zstd", "zlib");
      for (Compression each : Compression.OFFERED) {
        byte[] ping = WireClient.body(0, WireClient.command("{ping: 1}", "test"));
        client.send(WireClient.packed(WireClient.message(7, Header.OP_MSG, ping), each));
        assertThat(client.read().document().get("ok").float64()).as("%s", each).isEqualTo(1.0);
      }
      try (DirectoryStream<Path> left = Files.newDirectoryStream(directory.resolve("scratch"))) {
        assertThat(left).noneMatch(file -> file.toString().endsWith(".so"));
      }
    }
  }

  @Test
  void whatCannotBeLoadedIsNotOffered() throws Exception {
    try (ServerProcess node =
            ServerProcess.withFlags(
                directory,
                "-Dorg.xerial.snappy.use.systemlib=true",
                "-Dorg.xerial.snappy.purejava=false",
                "-DZstdNativePath=/nowhere.so");
        WireClient client = new WireClient(node.port())) {
      assertThat(offered(client)).containsExactly("zlib");
      assertThat(node.awaitLine("\"zstd\"")).contains("/nowhere.so");
      assertThat(node.awaitLine("\"snappy\"")).contains("snappyjava");
    }
  }

  private static List<String> offered(WireClient client) throws IOException {
    List<String> names = new ArrayList<>();
    FieldCursor each = client.ok(HELLO).get("compression").doc().fields();
    while (each.next()) {
      names.add(each.value().string());
    }
    return names;
  }
}
