// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.replica.identity.Identity;
import io.tapdb.replica.port.Connection;
import io.tapdb.server.RawClient;
import io.tapdb.server.RunningServer;
import io.tapdb.server.config.SecuritySetting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A backup names the stored credentials of links, but does not contain their passwords. */
class LinkPasswordTest {
  private static final String PASSWORD = "s3cret-of-the-link";

  @Test
  void aBackupOfMirrorsAndSourcesHasNoPassword(@TempDir Path first, @TempDir Path second)
      throws IOException {
    Path credentials =
        Files.writeString(
            first.resolve("credentials.json"),
            "{reader: {user: 'reader', authSource: 'admin', password: '" + PASSWORD + "'}}");
    Files.setPosixFilePermissions(credentials, PosixFilePermissions.fromString("rw-------"));
    Map<String, String> parameters =
        Map.of(
            "linkCredentialsFile",
            credentials.toString(),
            "clusterReplicationExecutionPassword",
            PASSWORD,
            "slowOpThresholdMs",
            "0");
    try (RunningServer origin =
            RunningServer.start(first, Map.of(), Map.of(SecuritySetting.AUTH, "enabled"));
        RawClient operator = origin.client();
        RunningServer copy = RunningServer.start(second, parameters);
        RawClient client = copy.client()) {
      operator.run(
          "admin", Json.parse("{createUser: 'reader', pwd: '" + PASSWORD + "', roles: ['root']}"));
      Connection connection = new Connection(1, "127.0.0.1:1");
      connection.identity(Identity.MEMBER);
      CompletableFuture<Doc> inserted = new CompletableFuture<>();
      byte[] insert = Json.parse("{insert: 'c', documents: [{_id: 1}]}").toByteArray();
      origin.node().dispatcher().dispatch(connection, "shop", insert, inserted::complete);
      inserted.orTimeout(60, TimeUnit.SECONDS).join();
      String from = "'tapdb://127.0.0.1:" + origin.port() + "/shop.c?credential=reader'";
      client.ok("{create: 'm', mirror: " + from + "}");
      client.ok("{create: 's', sources: [" + from + "]}");
      for (String target : List.of("m", "s")) {
        // replies when the link has made a whole pass
        client.run("admin", Json.parse("{startReplication: 'test." + target + "', compare: true}"));
        assertThat(client.ok("{count: '" + target + "'}").get("n")).hasToString("1");
      }
      Tool.ok("backup", "tapdb://127.0.0.1:" + copy.port(), "--dir", second.resolve("backup"));
    }
    // the store is compressed, but what it holds is also in the oplog, which is not
    assertThat(filesWith("credential=reader", second)).isNotEmpty();
    assertThat(filesWith(PASSWORD, second)).isEmpty();
  }

  private static List<Path> filesWith(String text, Path root) throws IOException {
    List<Path> found = new ArrayList<>();
    try (Stream<Path> files = Files.walk(root)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (Files.readString(file, ISO_8859_1).contains(text)) {
          found.add(file);
        }
      }
    }
    return found;
  }
}
