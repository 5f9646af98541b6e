// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.training;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Json;
import io.tapdb.server.RawClient;
import io.tapdb.server.RunningServer;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class TrainingTest {
  private static final int ROUNDS = 4;

  @Test
  void theNewNodeEndsAsThePrimaryOfAllOrders(@TempDir Path one, @TempDir Path other)
      throws IOException {
    try (RunningServer first = RunningServer.startSet(one);
        RunningServer newcomer = RunningServer.startMember("rs0", other);
        RawClient client = newcomer.client()) {
      Training.run("127.0.0.1:" + first.port(), "127.0.0.1:" + newcomer.port(), ROUNDS);

      assertThat(client.ok("{hello: 1}").get("isWritablePrimary").toString()).isEqualTo("true");
      String count = "{count: '" + Orders.COLLECTION + "'}";
      assertThat(client.run(Orders.DATABASE, Json.parse(count)).get("n").int32())
          .isEqualTo(Orders.LOADED * ROUNDS);
    }
  }
}
