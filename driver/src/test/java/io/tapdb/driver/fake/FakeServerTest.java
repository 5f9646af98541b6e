// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver.fake;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.driver.TapClient;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class FakeServerTest {
  @Test
  @Tag("full")
  void getsItsPortBackRightAfterItHasStopped() {
    try (FakeServer server = FakeServer.start()) {
      String uri = server.uri("");
      for (int i = 0; i < 1000; i++) {
        server.restart();
      }
      try (TapClient client = TapClient.connect(uri)) {
        assertThat(client.database().runCommand(new Document("echo", 1))).containsEntry("ok", 1.0);
      }
    }
  }
}
