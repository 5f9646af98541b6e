// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.proto.v1.RunReply;
import io.tapdb.proto.v1.RunRequest;
import io.tapdb.proto.v1.TapDbGrpc;
import io.tapdb.server.RawClient;
import io.tapdb.server.ServerProcess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Requests that together exceed the memory of the node. */
@Timeout(300)
@Tag("full")
class LargeRequestsTest {
  private static final int CLIENTS = 16;
  private static final int BYTES = 40_000_000;
  private static final int RESOURCE_EXHAUSTED = 402;

  @TempDir private Path directory;

  @Test
  void largeRequestsWaitForEachOther() throws Exception {
    Doc large = new DocWriter(BYTES).put("ping", 1).put("comment", "x".repeat(BYTES)).build();
    RunRequest request = RawClient.request("test", large.toByteArray());
    List<RawClient> clients = new ArrayList<>();
    try (ServerProcess node = ServerProcess.start("512m", directory);
        ExecutorService threads = Executors.newFixedThreadPool(CLIENTS)) {
      List<Callable<Doc>> calls = new ArrayList<>();
      for (int i = 0; i < CLIENTS; i++) {
        RawClient client = node.client();
        clients.add(client);
        calls.add(() -> RawClient.document(client.stub().run(request)));
      }
      for (Future<Doc> each : threads.invokeAll(calls)) {
        Doc reply = each.get();
        if (reply.get("ok").float64() == 0) {
          assertThat(reply.get("code").int32()).as("%s", reply).isEqualTo(RESOURCE_EXHAUSTED);
        }
      }
      assertThat(node.isAlive()).isTrue();
      clients.getFirst().ok("{ping: 1}");
    } finally {
      clients.forEach(RawClient::close);
    }
  }

  @Test
  void manyLargeCallsOfOneChannelWaitAndAreAnswered() throws Exception {
    Doc large = new DocWriter().put("ping", 1).put("comment", "x".repeat(5_000_000)).build();
    RunRequest request = RawClient.request("test", large.toByteArray());
    try (ServerProcess node = ServerProcess.start("512m", directory);
        RawClient client = node.client()) {
      List<Future<RunReply>> replies = new ArrayList<>();
      for (int i = 0; i < 48; i++) {
        replies.add(TapDbGrpc.newFutureStub(client.channel()).run(request));
      }
      for (Future<RunReply> each : replies) {
        Doc reply = RawClient.document(each.get());
        if (reply.get("ok").float64() == 0) {
          assertThat(reply.get("code").int32()).as("%s", reply).isEqualTo(RESOURCE_EXHAUSTED);
        }
      }
    }
  }
}
