// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.proto.v1.PeerRequest;
import io.tapdb.proto.v1.ReplicationGrpc;
import io.tapdb.proto.v1.RunRequest;
import io.tapdb.proto.v1.SessionReply;
import io.tapdb.proto.v1.SessionRequest;
import io.tapdb.proto.v1.TapDbGrpc;
import io.tapdb.proto.v1.WatchRequest;
import io.tapdb.replica.auth.scram.Scram;
import io.tapdb.replica.auth.scram.ScramProof;
import io.tapdb.server.RawClient;
import io.tapdb.server.RunningServer;
import io.tapdb.server.config.SecuritySetting;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Goal: a gRPC call may do only what its own login allows. Method: a node with access control. */
class GrpcLoginsTest {
  private static final String FIND = "{find: 'c'}";
  private static final String LARGE = "{ping: 1, comment: '" + "x".repeat(100_000) + "'}";

  @TempDir static Path directory;
  private static RunningServer server;
  private final RawClient client = server.client();

  @BeforeAll
  static void start() throws IOException {
    server = RunningServer.start(directory, Map.of(), Map.of(SecuritySetting.AUTH, "enabled"));
    try (RawClient first = server.client()) {
      Doc reply =
          first.run("admin", Json.parse("{createUser: 'root', pwd: 'pencil', roles: ['root']}"));
      assertThat(reply.has("code")).as("%s", reply).isFalse();
    }
  }

  @AfterEach
  void disconnect() {
    client.close();
  }

  @AfterAll
  static void stop() throws IOException {
    server.close();
  }

  /** A stream with one command at a time. */
  private final class Session implements StreamObserver<SessionReply> {
    private final StreamObserver<SessionRequest> requests =
        TapDbGrpc.newStub(client.channel()).session(this);
    private volatile CompletableFuture<Doc> reply;

    Doc run(Doc command) {
      reply = new CompletableFuture<>();
      requests.onNext(
          SessionRequest.newBuilder()
              .setRun(RawClient.request("admin", command.toByteArray()))
              .build());
      return reply.orTimeout(60, TimeUnit.SECONDS).join();
    }

    Doc run(String json) {
      return run(Json.parse(json));
    }

    Session logIn() {
      ScramProof proof = new ScramProof(Scram.SHA_256, "root", new Random(1));
      String challenge =
          sasl(
              "{saslStart: 1, mechanism: 'SCRAM-SHA-256', options: {skipEmptyExchange: true}}",
              proof.first());
      String last = sasl("{saslContinue: 1, conversationId: 1}", proof.answer(challenge, "pencil"));
      assertThat(proof.isSigned(last)).isTrue();
      return this;
    }

    private String sasl(String json, String payload) {
      Value bytes = Value.binary(0, payload.getBytes(StandardCharsets.UTF_8));
      Doc answer = run(new DocWriter().copyAll(Json.parse(json)).put("payload", bytes).build());
      return new String(answer.get("payload").binaryData(), StandardCharsets.UTF_8);
    }

    @Override
    public void onNext(SessionReply message) {
      reply.complete(RawClient.document(message.getReply()));
    }

    @Override
    public void onError(Throwable broken) {
      reply.completeExceptionally(broken);
    }

    @Override
    public void onCompleted() {
      reply.cancel(false);
    }
  }

  static TapDbGrpc.TapDbBlockingStub withToken(RawClient of, String token) {
    Metadata headers = new Metadata();
    headers.put(
        Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER), "Bearer " + token);
    return of.stub().withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));
  }

  static RunRequest request(String json) {
    return RawClient.request("test", Json.parse(json).toByteArray());
  }

  private static void assertStatus(Runnable call, Status.Code code, String reason) {
    assertThatThrownBy(call::run)
        .satisfies(
            failure ->
                assertThat(Status.fromThrowable(failure).getCode())
                    .as("%s", failure)
                    .isEqualTo(code))
        .hasMessageContaining(reason);
  }

  @Test
  void aLoginCountsForItsStreamOnly() {
    Session own = new Session().logIn();
    assertThat(own.run(FIND).has("cursor")).isTrue();
    assertThat(own.run(LARGE).has("code")).isFalse();
    assertThat(new Session().run(FIND).get("code").int32()).isEqualTo(13);
    client.fails(13, FIND);
  }

  @Test
  void aTokenLogsCallsInOnAnyConnection() throws IOException {
    String token = new Session().logIn().run("{createAccessToken: 1}").get("token").string();
    try (RawClient other = server.client()) {
      var stub = withToken(other, token);
      assertThat(RawClient.document(stub.run(request(LARGE))).has("code")).isFalse();
      stub.run(request("{insert: 'streamed', documents: [{}, {}, {}]}"));
      List<Doc> found = new ArrayList<>();
      stub.stream(request("{find: 'streamed', batchSize: 1}"))
          .forEachRemaining(reply -> found.addAll(RawClient.batch(RawClient.document(reply))));
      assertThat(found).hasSize(3);
      other.fails(13, FIND);
      assertStatus(
          () -> withToken(other, "A" + token).run(request(FIND)), Status.Code.UNAUTHENTICATED, "");
    }
    assertThat(Files.readString(directory.resolve("log")))
        .contains("sent without TLS")
        .doesNotContain(token);
  }

  @Test
  void aRefusedMessageIsNeitherUnpackedNorRun() throws IOException {
    RunRequest packed = request("{saslStart: 1, mechanism: 'UNPACKED', payload: ''}");
    assertStatus(
        () -> client.stub().withCompression("gzip").run(packed),
        Status.Code.RESOURCE_EXHAUSTED,
        "log in first");
    try (RawClient later = server.client()) {
      later.fails(334, "{saslStart: 1, mechanism: 'PLAINLY', payload: ''}");
    }
    assertThat(Files.readString(directory.resolve("log")))
        .contains("PLAINLY")
        .doesNotContain("UNPACKED");
  }

  @Test
  void longAndCompressedMessagesNeedALogin() {
    client.ok("{ping: 1, comment: '" + "x".repeat(63_000) + "'}");
    assertStatus(() -> client.run(LARGE), Status.Code.RESOURCE_EXHAUSTED, "log in first");
    try (RawClient other = server.client()) {
      assertStatus(
          () -> other.stub().withCompression("gzip").run(request(LARGE)),
          Status.Code.RESOURCE_EXHAUSTED,
          "log in first");
    }
  }

  @Test
  void healthIsOpenAndReplicationIsForMembersWhateverElseHasLoggedIn() {
    assertThat(
            HealthGrpc.newBlockingStub(client.channel())
                .check(HealthCheckRequest.getDefaultInstance())
                .getStatus())
        .isEqualTo(ServingStatus.SERVING);
    new Session().logIn();
    PeerRequest hello =
        PeerRequest.newBuilder().setCommand(request("{hello: 1}").getBson()).build();
    assertStatus(
        () -> ReplicationGrpc.newBlockingStub(client.channel()).call(hello),
        Status.Code.UNAUTHENTICATED,
        "members have to log in");
    try (RawClient other = server.client()) {
      assertStatus(
          () ->
              ReplicationGrpc.newBlockingStub(other.channel())
                  .watch(WatchRequest.getDefaultInstance())
                  .next(),
          Status.Code.UNAUTHENTICATED,
          "members have to log in");
    }
  }
}
