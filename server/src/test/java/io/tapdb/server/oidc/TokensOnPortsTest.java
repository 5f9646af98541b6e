// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.oidc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.jwk.ECKey;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import io.netty.util.internal.ThreadExecutorMap;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.election.config.HostPort;
import io.tapdb.proto.uri.TokenFile;
import io.tapdb.proto.v1.TapDbGrpc;
import io.tapdb.replica.auth.access.LoginListener;
import io.tapdb.replica.identity.Identity;
import io.tapdb.replica.identity.QualifiedName;
import io.tapdb.replica.peer.Peers;
import io.tapdb.replica.port.Connection;
import io.tapdb.server.RawClient;
import io.tapdb.server.RunningServer;
import io.tapdb.server.config.SecuritySetting;
import io.tapdb.server.peer.RemoteLogin;
import io.tapdb.server.peer.RemotePeers;
import io.tapdb.server.peer.RemoteTls;
import io.tapdb.testkit.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Goal: links, tools and plain gRPC calls log in by tokens. Method: a node in this process. */
@Tag("full")
class TokensOnPortsTest {
  private static final ECKey KEY = TestIssuer.key("key");
  private static final Doc COUNT = Json.parse("{count: 'c'}");

  @TempDir Path directory;
  private TestIssuer issuer;
  private RunningServer server;

  @BeforeEach
  void start() throws IOException {
    issuer = new TestIssuer(null);
    issuer.publish(KEY);
    server =
        RunningServer.start(
            directory.resolve("data"),
            Map.of("enableTestCommands", "true", OidcProviders.PARAMETER, issuer.providers("")),
            Map.of(SecuritySetting.AUTH, "enabled"));
    try (RawClient first = server.client()) {
      Doc reply =
          first.run(
              "admin", Json.parse("{createRole: 'idp/sales', privileges: [], roles: ['root']}"));
      assertThat(reply.has("code")).as("%s", reply).isFalse();
    }
  }

  @AfterEach
  void stop() throws IOException {
    server.close();
    issuer.close();
  }

  private String token(String user, int hours) throws JOSEException {
    return issuer.token(
        KEY, Map.of("sub", user, "exp", Instant.now().getEpochSecond() + 3600L * hours));
  }

  private void passHours(int hours) {
    server.node().parameters().clockOffsetMillis.put(TimeUnit.HOURS.toMillis(hours));
  }

  /** The message of the error, or an empty text. */
  private String count(RemotePeers peers) {
    CompletableFuture<String> error = new CompletableFuture<>();
    peers.call(
        new HostPort("127.0.0.1", server.port()),
        COUNT,
        60_000,
        Peers.ReplyListener.of(
            reply -> error.complete(reply.has("errmsg") ? reply.get("errmsg").string() : ""),
            error::complete));
    return error.join();
  }

  @Test
  void aLinkOrToolRenewsItsLoginFromItsFile() throws Exception {
    Path file = Files.writeString(directory.resolve("token"), token("ann", 1));
    try (RemotePeers peers =
        RemotePeers.open(
            RemoteLogin.byToken(new TokenFile(file)), RemoteTls.NONE, event -> {}, fault -> {})) {
      Eventually.until("the login", () -> count(peers).isEmpty());
      Files.writeString(file, token("ann", 2));
      passHours(1);
      assertThat(count(peers)).isEmpty();

      passHours(2);
      Files.delete(file);
      assertThat(count(peers)).contains("cannot log in with a token", "does not exist");
      Files.writeString(file, token("bob", 3));
      assertThat(count(peers)).contains("Authentication failed");
      Eventually.until("a login as the other user", () -> count(peers).isEmpty());
    }
  }

  /** Notes for each login whether an event loop has made it. */
  private record LoginThreads(List<Boolean> onLoop) implements LoginListener {
    @Override
    public void attempted(
        Connection connection, QualifiedName user, String mechanism, int code, Doc details) {
      onLoop.add(ThreadExecutorMap.currentExecutor() != null);
    }

    @Override
    public void loggedOut(Connection connection, Identity identity) {}
  }

  private static TapDbGrpc.TapDbBlockingStub showing(String token, RawClient client) {
    Metadata headers = new Metadata();
    headers.put(
        Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER), "Bearer " + token);
    return client.stub().withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));
  }

  private static Doc run(RawClient client, String token, Doc command) {
    return RawClient.document(
        showing(token, client).run(RawClient.request("shop", command.toByteArray())));
  }

  @Test
  void aNewTokenIsVerifiedBesideTheEventLoopAndAdmitsALongFirstMessage() throws JOSEException {
    String first = token("ann", 1);
    try (RawClient client = server.client()) {
      Eventually.until("the key", () -> catchThrowable(() -> run(client, first, COUNT)) == null);
    }
    LoginThreads logins = new LoginThreads(new CopyOnWriteArrayList<>());
    server.node().access().onLogin(logins);
    Doc insert = Json.parse("{insert: 'c', documents: [{text: '" + "x".repeat(300_000) + "'}]}");
    try (RawClient client = server.client()) {
      assertThatThrownBy(() -> run(client, first + "x", COUNT))
          .hasMessageContaining("UNAUTHENTICATED");
      assertThat(run(client, token("bob", 1), insert).get("n").int32()).isOne();
      assertThat(run(client, token("cleo", 1), insert).get("n").int32()).isOne();
      byte[] find = Json.parse("{find: 'c', batchSize: 1}").toByteArray();
      assertThat(showing(token("dan", 1), client).stream(RawClient.request("shop", find)))
          .toIterable()
          .hasSizeGreaterThan(1);
    }
    assertThat(logins.onLoop()).containsExactly(false, false, false, false);
    try (RawClient client = server.client()) {
      assertThatThrownBy(() -> run(client, first + "x", insert))
          .isInstanceOf(StatusRuntimeException.class);
    }
  }

  @Test
  void aCallShowsItsTokenInAHeader() throws JOSEException {
    String token = token("ann", 1);
    try (RawClient client = server.client()) {
      Supplier<Doc> count = () -> run(client, token, COUNT);
      Eventually.until("the key", () -> catchThrowable(count::get) == null);
      assertThat(count.get().has("n")).isTrue();
      passHours(1);
      assertThatThrownBy(count::get).hasMessageContaining("UNAUTHENTICATED");
    }
  }
}
