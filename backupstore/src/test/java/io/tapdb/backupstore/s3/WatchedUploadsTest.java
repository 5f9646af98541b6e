// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backupstore.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.testkit.NarrowLine;
import io.tapdb.testkit.TestCa;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;

/** Goal: an upload lasts as long as it moves, with our client and with that for proxies. */
@Tag("full")
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class WatchedUploadsTest {
  private static final Duration LIMIT = Duration.ofSeconds(3);

  /** Far more than the kernel's buffers hold. */
  private static final int BYTES = 64 << 20;

  private static int upload(int port, boolean isBulk) throws IOException {
    SdkHttpClient usual = UrlConnectionHttpClient.create();
    return upload("http://127.0.0.1:" + port, isBulk ? new BulkHttpClient(usual, null) : usual);
  }

  private static int upload(String server, SdkHttpClient plain) throws IOException {
    SdkHttpRequest put =
        SdkHttpRequest.builder()
            .method(SdkHttpMethod.PUT)
            .uri(URI.create(server + "/" + FakeS3.BUCKET + "/key"))
            .putHeader("Content-Length", String.valueOf(BYTES))
            .build();
    HttpExecuteRequest request =
        HttpExecuteRequest.builder()
            .request(put)
            .contentStreamProvider(() -> new ByteArrayInputStream(new byte[BYTES]))
            .build();
    try (SdkHttpClient client = new WatchedUploads(plain, LIMIT)) {
      return client.prepareRequest(request).call().httpResponse().statusCode();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anUploadThatMovesOutlastsTheLimit(boolean isBulk) throws IOException {
    long rate = BYTES / (LIMIT.toSeconds() + 1);
    try (FakeS3 s3 = new FakeS3();
        NarrowLine line = new NarrowLine(URI.create(s3.endpoint()).getPort(), rate, 1 << 20)) {
      assertThat(upload(line.port(), isBulk)).isEqualTo(200);
      assertThat(s3.objects.get("key")).hasSize(BYTES);
      assertThat(line.bytesUp()).isLessThan(BYTES + 10_000);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anUploadThatNobodyReadsIsGivenUp(boolean isBulk) throws IOException {
    try (ServerSocket deaf = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      assertThatThrownBy(() -> upload(deaf.getLocalPort(), isBulk))
          .isInstanceOf(SocketTimeoutException.class)
          .hasMessage("no byte has moved for 3 s");
    }
  }

  @Test
  void anUploadThatIsStuckInTlsIsGivenUp(@TempDir Path directory) throws IOException {
    TestCa ca = TestCa.create(directory, "ca");
    SSLContext tls = ca.clientContext(ca.request("CN=s3").hosts("127.0.0.1").issue("s3"));
    try (ServerSocket deaf = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      CompletableFuture<Socket> accepted = CompletableFuture.supplyAsync(() -> greet(deaf, tls));
      SdkHttpClient client =
          new BulkHttpClient(UrlConnectionHttpClient.create(), tls.getSocketFactory());

      assertThatThrownBy(() -> upload("https://127.0.0.1:" + deaf.getLocalPort(), client))
          .hasMessage("no byte has moved for 3 s");
      accepted.join().close();
    }
  }

  private static Socket greet(ServerSocket server, SSLContext tls) {
    try {
      Socket plain = server.accept();
      ((SSLSocket) tls.getSocketFactory().createSocket(plain, null, false)).startHandshake();
      return plain;
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
