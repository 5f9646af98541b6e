// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.server.RawClient;
import io.tapdb.server.RunningServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Goal: a node without access control pays no heed to a header that is meant for a proxy. */
class ForeignTokensTest {
  @Test
  void aTokenForAProxyIsNoFailedLogin(@TempDir Path directory) throws IOException {
    try (RunningServer open = RunningServer.start(directory, Map.of());
        RawClient client = open.client()) {
      var stub = GrpcLoginsTest.withToken(client, "foreign");
      Doc reply = RawClient.document(stub.run(GrpcLoginsTest.request("{find: 'c'}")));
      assertThat(reply.has("cursor")).isTrue();
    }
    assertThat(Files.readString(directory.resolve("log"))).doesNotContain("Failed to authenticate");
  }
}
