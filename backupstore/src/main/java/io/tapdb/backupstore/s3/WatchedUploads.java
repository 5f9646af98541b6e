// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backupstore.s3;

import io.tapdb.proto.silence.Silence;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;

/**
 * Gives up a request whose content has stopped moving, since a socket has no timeout for writing.
 */
final class WatchedUploads implements SdkHttpClient {
  private final SdkHttpClient client;
  private final Duration limit;

  WatchedUploads(SdkHttpClient client, Duration limit) {
    this.client = client;
    this.limit = limit;
  }

  @Override
  public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
    return request
        .contentStreamProvider()
        .<ExecutableHttpRequest>map(content -> new Watched(request, content))
        .orElseGet(() -> client.prepareRequest(request));
  }

  @Override
  public void close() {
    client.close();
  }

  private final class Watched implements ExecutableHttpRequest {
    private final Silence silence = new Silence(System::nanoTime);
    private final ExecutableHttpRequest sent;
    private volatile boolean isGivenUp;

    Watched(HttpExecuteRequest request, ContentStreamProvider content) {
      sent =
          client.prepareRequest(
              HttpExecuteRequest.builder()
                  .request(request.httpRequest())
                  .contentStreamProvider(() -> new Taken(content.newStream(), silence))
                  .build());
    }

    @Override
    public HttpExecuteResponse call() throws IOException {
      CompletableFuture<Void> ended = new CompletableFuture<>();
      silence.watch(System.nanoTime(), limit.toNanos(), ended, this::giveUp);
      try {
        return sent.call();
      } catch (IOException broken) {
        if (!isGivenUp) {
          throw broken;
        }
        IOException silent =
            new SocketTimeoutException("no byte has moved for " + limit.toSeconds() + " s");
        silent.addSuppressed(broken);
        throw silent;
      } finally {
        ended.complete(null);
      }
    }

    /** To close a connection with TLS may block. */
    private void giveUp() {
      isGivenUp = true;
      Thread.ofPlatform().daemon().name("s3-abort").start(sent::abort);
    }

    @Override
    public void abort() {
      sent.abort();
    }
  }

  /** The client takes the next piece of the content when the last one has left. */
  private static final class Taken extends FilterInputStream {
    private final Silence silence;

    Taken(InputStream content, Silence silence) {
      super(content);
      this.silence = silence;
    }

    @Override
    public int read(byte[] bytes, int from, int length) throws IOException {
      silence.moved();
      return in.read(bytes, from, length);
    }
  }
}
