// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backupstore.s3;

import io.tapdb.proto.silence.Silence;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;

/**
 * Gives up a request whose content has stopped moving, since a socket has no timeout for writing.
 */
final class WatchedUploads implements SdkHttpClient {
  private static final Executor THREADS =
      Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("s3-upload-", 1).factory());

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
    private final CompletableFuture<HttpExecuteResponse> outcome = new CompletableFuture<>();
    private final ExecutableHttpRequest sent;

    Watched(HttpExecuteRequest request, ContentStreamProvider content) {
      sent =
          client.prepareRequest(
              HttpExecuteRequest.builder()
                  .request(request.httpRequest())
                  .contentStreamProvider(() -> new Taken(content.newStream()))
                  .build());
    }

    /** Another thread writes, because nothing frees one that is stuck in a connection with TLS. */
    @Override
    public HttpExecuteResponse call() throws IOException {
      THREADS.execute(this::send);
      String reason = "no byte has moved for " + limit.toSeconds() + " s";
      silence.watch(
          System.nanoTime(),
          limit.toNanos(),
          outcome,
          () -> end(new SocketTimeoutException(reason)));
      try {
        return outcome.get();
      } catch (InterruptedException stopped) {
        abort();
        Thread.currentThread().interrupt();
        throw new InterruptedIOException("the upload was interrupted");
      } catch (ExecutionException failed) {
        if (failed.getCause() instanceof RuntimeException unchecked) {
          throw unchecked;
        }
        throw failed.getCause() instanceof IOException broken ? broken : new IOException(failed);
      }
    }

    private void send() {
      try {
        outcome.complete(sent.call());
      } catch (IOException | RuntimeException failed) {
        outcome.completeExceptionally(failed);
      }
    }

    @Override
    public void abort() {
      end(new IOException("the upload was aborted"));
    }

    private void end(IOException why) {
      outcome.completeExceptionally(why);
      THREADS.execute(sent::abort);
    }

    /** The client takes the next piece of the content when the last one has left. */
    private final class Taken extends FilterInputStream {
      Taken(InputStream content) {
        super(content);
      }

      @Override
      public int read(byte[] bytes, int from, int length) throws IOException {
        int read = in.read(bytes, from, length);
        if (outcome.isDone()) {
          // the caller may have filled its buffer with other data since
          throw new IOException("the upload was given up");
        }
        silence.moved();
        return read;
      }
    }
  }
}
