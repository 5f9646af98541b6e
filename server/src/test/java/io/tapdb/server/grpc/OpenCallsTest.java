// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import io.tapdb.proto.v1.SessionReply;
import io.tapdb.proto.v1.TapDbGrpc;
import io.tapdb.replica.port.Limits;
import io.tapdb.server.RawClient;
import io.tapdb.server.RunningServer;
import io.tapdb.testkit.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class OpenCallsTest {
  private static final int CALLS_OF_SOCKET = 900;

  @TempDir private Path directory;
  private final AtomicReference<Status> refusal = new AtomicReference<>();

  private void leakCalls(RawClient client) {
    for (int i = 0; i < CALLS_OF_SOCKET; i++) {
      client
          .channel()
          .newCall(TapDbGrpc.getSessionMethod(), CallOptions.DEFAULT)
          .start(
              new ClientCall.Listener<SessionReply>() {
                @Override
                public void onClose(Status status, Metadata trailers) {
                  refusal.compareAndSet(null, status);
                }
              },
              new Metadata());
    }
  }

  @Test
  void leakedCallsAreLimitedAndLockNobodyOut() throws IOException {
    int limit = Limits.ofHeap(Runtime.getRuntime().maxMemory()).calls();
    List<RawClient> leaking = new ArrayList<>();
    try (RunningServer server = RunningServer.start(directory, Map.of());
        RawClient other = server.client()) {
      try {
        while (leaking.size() * (CALLS_OF_SOCKET - OpenCalls.FREE_CALLS) <= limit) {
          leaking.add(server.client());
          leakCalls(leaking.getLast());
        }
        Eventually.until("a refusal", () -> refusal.get() != null);
        assertThat(refusal.get().getCode()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
        assertThat(refusal.get().getDescription()).contains(limit + " calls");
        other.ok("{ping: 1}");
      } finally {
        leaking.forEach(RawClient::close);
      }
      Eventually.passes(
          () -> {
            try (RawClient later = server.client()) {
              later.ok("{ping: 1}");
              leakCalls(later);
              later.ok("{ping: 1}");
            }
          });
    }
  }
}
