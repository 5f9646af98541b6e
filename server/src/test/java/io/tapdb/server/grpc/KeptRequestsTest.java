// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.protobuf.services.HealthStatusManager;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.proto.v1.TapDbGrpc;
import io.tapdb.server.RawClient;
import io.tapdb.server.RunningServer;
import io.tapdb.testkit.Eventually;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeptRequestsTest {
  /** Too short to be charged as a long message that is still arriving. */
  private static final String TEXT = "x".repeat(50_000);

  @TempDir private Path directory;

  private static <A, B> ClientCall<A, B> send(
      RawClient client, MethodDescriptor<A, B> method, A request) {
    ClientCall<A, B> call = client.channel().newCall(method, CallOptions.DEFAULT);
    call.start(new ClientCall.Listener<>() {}, new Metadata());
    call.sendMessage(request);
    return call;
  }

  private static long held(RawClient client) {
    Value value = Value.of(client.ok("{serverStatus: 1}"));
    for (String name : List.of("memory", "accounts", "clients", "connections", "usedBytes")) {
      value = value.doc().get(name);
    }
    return Numbers.toLong(value);
  }

  @Test
  void unknownFieldsAreDropped() {
    byte[] unknownField = {15 << 3, 1};
    Object parsed =
        LenientRequests.of(new HealthStatusManager().getHealthService())
            .getMethod(HealthGrpc.getWatchMethod().getFullMethodName())
            .getMethodDescriptor()
            .parseRequest(new ByteArrayInputStream(unknownField));
    assertThat(parsed).isEqualTo(HealthCheckRequest.getDefaultInstance());
  }

  @Test
  void aRequestIsChargedWhileTheLibraryKeepsIt() throws IOException {
    try (RunningServer server = RunningServer.start(directory, Map.of());
        RawClient client = new RawClient(server.port())) {
      byte[] ping = new DocWriter().put("ping", 1).put("comment", TEXT).build().toByteArray();
      // a call of this type sends its message without waiting for the half-close
      var run =
          TapDbGrpc.getRunMethod().toBuilder()
              .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
              .build();
      var unfinished = send(client, run, RawClient.request("test", ping));

      Eventually.passes(() -> assertThat(held(client)).isGreaterThan(40_000));
      assertThat(client.run("admin", Json.parse("{currentOp: 1, $all: true}")).toString())
          .contains("connectionHeldBytes");
      unfinished.halfClose();
      Eventually.passes(() -> assertThat(held(client)).isLessThan(10_000));

      var health = HealthGrpc.newBlockingStub(client.channel());
      assertThatThrownBy(
              () -> health.check(HealthCheckRequest.newBuilder().setService(TEXT).build()))
          .hasMessageContaining("more than 2048 bytes");
    }
  }
}
