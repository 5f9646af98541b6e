// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.access;

import static io.tapdb.acceptance.access.SecuredNodes.NOBODY;
import static io.tapdb.acceptance.access.SecuredNodes.code;
import static io.tapdb.acceptance.access.SecuredNodes.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.mongodb.MongoException;
import com.mongodb.client.MongoClient;
import io.grpc.ChannelCredentials;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.TlsChannelCredentials;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.proto.v1.RunRequest;
import io.tapdb.proto.v1.TapDbGrpc;
import io.tapdb.testkit.TestCa;
import io.tapdb.testkit.TestCa.Issued;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.bson.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Goal: TLS works as MongoDB's drivers and operators expect. Method: two real nodes. */
@Tag("full")
class TlsChecksTest {
  private static final String IMPATIENT = "&serverSelectionTimeoutMS=300";
  private static final String BY_CERTIFICATE = "&authMechanism=MONGODB-X509";

  @TempDir static Path directory;

  /** Requires TLS and logins, but no client certificates. */
  private static SecuredNodes strict;

  /** Prefers TLS, and with it requires client certificates. */
  private static SecuredNodes mixed;

  @BeforeAll
  static void start() throws IOException {
    strict = new SecuredNodes(directory.resolve("strict"));
    strict
        .startAlone(strict.tlsOptions("requireTLS", "--auth", "--metricsPort", "0"))
        .createUsers();
    mixed = new SecuredNodes(directory.resolve("mixed"));
    List<String> options = mixed.tlsOptions("preferTLS");
    options.remove("--tlsAllowConnectionsWithoutCertificates");
    mixed.startAlone(options);
  }

  @AfterAll
  static void stop() {
    strict.close();
    mixed.close();
  }

  private static void ping(MongoClient client) {
    assertThat(run(client, "admin", "{ping: 1}").getDouble("ok")).isEqualTo(1);
  }

  private static void assertRefused(SecuredNodes node, SSLContext tls) {
    try (MongoClient client = node.connect(node.uri(NOBODY) + IMPATIENT, tls)) {
      assertThatThrownBy(() -> ping(client)).isInstanceOf(MongoException.class);
    }
  }

  @Test
  void check33RequireTlsTakesOnlyClientsThatSpeakItAndTrustTheNode() throws IOException {
    assertRefused(strict, null);
    assertThat(strict.awaitLog(0, "A connection without TLS was closed")).contains("127.0.0.1:");
    try (Socket plain = new Socket(InetAddress.getLoopbackAddress(), strict.port(0))) {
      // shorter than the time that the node gives a silent connection
      plain.setSoTimeout(8000);
      plain.getOutputStream().write(hello(100));
      assertThat(plain.getInputStream().read()).isEqualTo(-1);
    }
    ping(strict.client("app"));
    assertRefused(strict, mixed.ca().clientContext(null));
  }

  @Test
  void check34ClientsNeedACertificateUnlessThatIsWaived() throws IOException {
    assertRefused(mixed, mixed.ca().clientContext(null));
    mixed.awaitLog(0, "A TLS handshake failed");
    ping(strict.connect(strict.uri(NOBODY), strict.ca().clientContext(null)));
  }

  @Test
  void aCertificateThatIsShownIsAlwaysCheckedAndNamedIfRefused() throws IOException {
    Issued foreign = TestCa.create(directory, "other").issue("stranger", "CN=stranger");
    assertRefused(strict, strict.ca().clientContext(foreign));
    assertThat(strict.awaitLog(0, "CN=stranger")).contains("issued by 'CN=other,");
  }

  @Test
  void check35ACertificateLogsInAsTheUserOfItsSubject() throws IOException {
    Issued known = strict.ca().issue("known", "CN=till,OU=apps,O=Shop");
    Issued unknown = strict.ca().issue("unknown", "CN=other,OU=apps,O=Shop");
    run(
        strict.client("ua"),
        "$external",
        "{createUser: 'CN=till,OU=apps,O=Shop', roles: [{role: 'read', db: 'shop'}]}");
    String uri = strict.uri(NOBODY) + BY_CERTIFICATE;
    MongoClient till = strict.connect(uri, strict.ca().clientContext(known));
    assertThat(code(() -> run(till, "shop", "{find: 'stock'}"))).isZero();
    MongoClient other = strict.connect(uri, strict.ca().clientContext(unknown));
    assertThat(code(() -> run(other, "shop", "{find: 'stock'}"))).isEqualTo(18);

    assertThat(byGrpc(strict, tls(strict, known), "{find: 'stock'}").get("code")).isNull();
    assertThat(byGrpc(strict, tls(strict, unknown), "{find: 'stock'}").get("code")).isEqualTo(13);
  }

  @Test
  void check36PreferTlsTakesBothKindsOfClients() throws IOException {
    Issued shown = mixed.ca().issue("client", "CN=client");
    ping(mixed.client(NOBODY));
    MongoClient encrypted = mixed.connect(mixed.uri(NOBODY), mixed.ca().clientContext(shown));
    String large = "x".repeat(3 << 20);
    var stock = encrypted.getDatabase("shop").getCollection("stock");
    stock.insertOne(new Document("text", large));
    assertThat(stock.find().first().getString("text")).isEqualTo(large);

    try (Socket plain = new Socket(InetAddress.getLoopbackAddress(), mixed.port(0))) {
      byte[] hello = hello(790);
      assertThat(hello).startsWith(0x16, 0x03, 0, 0);
      plain.getOutputStream().write(hello);
      byte[] header = plain.getInputStream().readNBytes(21);
      int length = ByteBuffer.wrap(header).order(ByteOrder.LITTLE_ENDIAN).getInt();
      Doc reply = new Doc(plain.getInputStream().readNBytes(length - header.length));
      assertThat(reply.get("isWritablePrimary").bool()).isTrue();
    }
    for (ChannelCredentials each :
        List.of(InsecureChannelCredentials.create(), tls(mixed, shown))) {
      assertThat(byGrpc(mixed, each, "{find: 'stock'}").toJson()).contains(large);
    }
  }

  @Test
  void check37RotationChangesNewConnectionsOnlyAndOnlyIfTheFilesAreSound() throws IOException {
    MongoClient root = strict.client("root");
    Object connection = run(root, "admin", "{hello: 1}").get("connectionId");
    Issued renewed =
        strict.ca().request("CN=node").expiresIn(Duration.ofHours(10 * 24 + 12)).issue("node");
    run(root, "admin", "{rotateCertificates: 1, message: 'yearly'}");
    assertThat(serialAt(strict.port(0))).isEqualTo(renewed.certificate().getSerialNumber());
    assertThat(serialAt(metricsPort())).isEqualTo(renewed.certificate().getSerialNumber());
    assertThat(run(root, "admin", "{hello: 1}").get("connectionId")).isEqualTo(connection);
    assertThat(strict.awaitLog(0, "expires soon or has expired")).contains("\"daysLeft\": 10");
    assertThat(scrape("mon:" + SecuredNodes.password("mon")).body())
        .contains("tapdb_certificate_days_left 10.0");

    Files.writeString(renewed.file(), "broken");
    assertThat(code(() -> run(root, "admin", "{rotateCertificates: 1}"))).isEqualTo(140);
    assertThat(serialAt(strict.port(0))).isEqualTo(renewed.certificate().getSerialNumber());
  }

  @Test
  void metricsNeedAUserThatMayReadThem() throws IOException {
    assertThat(scrape(null).statusCode()).isEqualTo(401);
    for (int again = 0; again < 2; again++) {
      assertThat(scrape("mon@admin:" + SecuredNodes.password("mon")).body())
          .contains("tapdb_connections ");
    }
    for (String wrong : List.of("mon:guess", "mon:", "absent:guess", ":", "mon@:x", "mon")) {
      assertThat(scrape(wrong).statusCode()).as(wrong).isEqualTo(401);
    }
    HttpResponse<String> forbidden = scrape("app:" + SecuredNodes.password("app"));
    assertThat(forbidden.statusCode()).isEqualTo(403);
    assertThat(forbidden.body()).isEmpty();
  }

  private static int metricsPort() {
    Document line = Document.parse(strict.awaitLog(0, "Answering scrapes"));
    return line.get("attr", Document.class).getInteger("port");
  }

  private static HttpResponse<String> scrape(String login) throws IOException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + metricsPort() + "/metrics"));
    if (login != null) {
      byte[] bytes = login.getBytes(StandardCharsets.UTF_8);
      request.header("Authorization", "Basic " + Base64.getEncoder().encodeToString(bytes));
    }
    try (HttpClient client =
        HttpClient.newBuilder().sslContext(strict.ca().clientContext(null)).build()) {
      return client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).join();
    }
  }

  private static BigInteger serialAt(int port) throws IOException {
    SSLContext tls = strict.ca().clientContext(null);
    try (SSLSocket socket = (SSLSocket) tls.getSocketFactory().createSocket("127.0.0.1", port)) {
      return ((X509Certificate) socket.getSession().getPeerCertificates()[0]).getSerialNumber();
    }
  }

  /** An {@code OP_MSG} with a {@code hello}, of exactly that length. */
  private static byte[] hello(int length) {
    int header = 21;
    int unpadded = helloCommand(0).length;
    ByteBuffer message = ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
    message.putInt(length).putInt(1).putInt(0).putInt(2013).putInt(0).put((byte) 0);
    return message.put(helloCommand(length - header - unpadded)).array();
  }

  private static byte[] helloCommand(int padding) {
    DocWriter hello = new DocWriter().put("hello", 1).put("comment", "x".repeat(padding));
    return hello.put("$db", "admin").build().toByteArray();
  }

  private static ChannelCredentials tls(SecuredNodes node, Issued shown) throws IOException {
    return TlsChannelCredentials.newBuilder()
        .trustManager(node.ca().file().toFile())
        .keyManager(shown.file().toFile(), shown.file().toFile())
        .build();
  }

  /** Runs a command on the database shop with a plain gRPC client. */
  private static Document byGrpc(SecuredNodes node, ChannelCredentials credentials, String json) {
    ManagedChannel channel = Grpc.newChannelBuilder(node.host(0), credentials).build();
    try {
      RunRequest request = RunRequest.newBuilder().setDatabase("shop").setJson(json).build();
      return Document.parse(TapDbGrpc.newBlockingStub(channel).run(request).getJson());
    } finally {
      channel.shutdownNow();
    }
  }
}
