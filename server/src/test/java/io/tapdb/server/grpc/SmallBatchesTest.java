// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.proto.v1.TapDbGrpc;
import io.tapdb.server.RawClient;
import io.tapdb.server.RunningServer;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Clients in other languages, which accept messages up to 4 MiB. */
@Timeout(120)
class SmallBatchesTest {
  @TempDir private Path directory;

  @Test
  void batchesFitIntoWhatClientsTake() throws Exception {
    try (RunningServer server = RunningServer.start(directory, Map.of());
        RawClient own = server.client()) {
      own.fill("c", 12, 900_000);
      ManagedChannel channel =
          NettyChannelBuilder.forAddress("127.0.0.1", server.port())
              .usePlaintext()
              .userAgent("grpc-go/1.70.0")
              .build();
      try {
        Doc reply =
            RawClient.document(
                TapDbGrpc.newBlockingStub(channel)
                    .run(RawClient.request("test", Json.parse("{find: 'c'}").toByteArray())));
        assertThat(RawClient.batch(reply)).hasSizeBetween(2, 4);
        assertThat(RawClient.cursorId(reply)).isNotZero();
      } finally {
        channel.shutdownNow();
      }
    }
  }
}
