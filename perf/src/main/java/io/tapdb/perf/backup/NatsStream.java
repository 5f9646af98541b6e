// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.nats.client.Connection;
import io.nats.client.Message;
import io.nats.client.Nats;
import io.nats.client.Subscription;
import io.tapdb.harness.load.Orders;
import io.tapdb.harness.set.TestCluster;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.bson.Document;

/**
 * A stream in files with three replicas, on servers of its own. It is backed up and restored with
 * the chunks and acknowledgements that the command {@code nats} uses.
 */
final class NatsStream implements AutoCloseable {
  private static final int SNAPSHOT_CHUNK = 128 << 10;
  private static final int RESTORE_CHUNK = 64 << 10;
  private static final int IN_FLIGHT = 256;
  private static final Duration ANSWER = Duration.ofSeconds(60);
  private static final Duration WHOLE = Duration.ofMinutes(5);
  private static final long LOOK_NANOS = 15_000_000;
  private static final String SUBJECT = "orders";
  private static final byte[] EMPTY = {};

  private final NatsCluster cluster;
  private final Connection connection;
  private final Path snapshot;
  private long messages;

  /** The configuration and the state of the stream at the last backup. */
  private Document description;

  NatsStream(Path program, Path directory) throws IOException, InterruptedException {
    this.snapshot = directory.resolve("stream.tar.s2");
    this.cluster = new NatsCluster(program, directory);
    try {
      this.connection = Nats.connect(cluster.uri());
    } catch (IOException | InterruptedException failed) {
      cluster.close();
      throw failed;
    }
  }

  String version() {
    return connection.getServerInfo().getVersion();
  }

  /** Creates the stream with that many messages, and waits until all replicas have them. */
  void fill(Orders orders, int count) throws IOException, InterruptedException {
    create();
    List<CompletableFuture<Message>> sent = new ArrayList<>();
    for (int left = count; left > 0; left--) {
      sent.add(connection.requestWithTimeout(SUBJECT, orders.message(), ANSWER));
      if (sent.size() == IN_FLIGHT || left == 1) {
        for (CompletableFuture<Message> each : sent) {
          checked(SUBJECT, each.join());
        }
        sent.clear();
      }
    }
    messages = count;
    awaitReplicas();
  }

  /** A new leader refuses the stream until it knows all servers. */
  private void create() throws IOException, InterruptedException {
    Document config =
        new Document("name", Orders.COLLECTION)
            .append("subjects", List.of(SUBJECT))
            .append("storage", "file")
            .append("num_replicas", NatsCluster.SERVERS);
    long end = System.nanoTime() + ANSWER.toNanos();
    while (true) {
      try {
        call("CREATE", config);
        return;
      } catch (IOException refused) {
        if (System.nanoTime() > end) {
          throw refused;
        }
        LockSupport.parkNanos(LOOK_NANOS);
      }
    }
  }

  /** Seconds until a snapshot is on the disk. */
  double backup() throws IOException, InterruptedException {
    Files.deleteIfExists(snapshot);
    long begun = System.nanoTime();
    Subscription chunks = connection.subscribe(connection.createInbox());
    // the server's window limits what is in flight, so nothing may be dropped here
    chunks.setPendingLimits(0, 0);
    Document reply =
        call(
            "SNAPSHOT",
            new Document("deliver_subject", chunks.getSubject())
                .append("no_consumers", true)
                .append("chunk_size", SNAPSHOT_CHUNK));
    description = new Document("config", reply.get("config")).append("state", reply.get("state"));
    try (FileOutputStream file = new FileOutputStream(snapshot.toFile())) {
      receive(chunks, file);
      file.getFD().sync();
    }
    chunks.unsubscribe();
    return (System.nanoTime() - begun) / 1e9;
  }

  private void receive(Subscription chunks, FileOutputStream file)
      throws IOException, InterruptedException {
    while (true) {
      Message chunk = chunks.nextMessage(ANSWER);
      if (chunk == null) {
        throw new IOException("the snapshot of NATS has stalled");
      }
      if (isEmpty(chunk)) {
        return;
      }
      file.write(chunk.getData());
      if (chunk.getReplyTo() != null) {
        connection.publish(chunk.getReplyTo(), EMPTY);
      }
    }
  }

  /** Deletes the stream; returns the seconds until all replicas have it again from the backup. */
  double restore() throws IOException, InterruptedException {
    request(api("DELETE"), EMPTY, ANSWER);
    TestCluster.await("NATS to delete its stream", () -> cluster.allHave(0));
    long begun = System.nanoTime();
    String subject = call("RESTORE", description).getString("deliver_subject");
    try (InputStream file = Files.newInputStream(snapshot)) {
      for (byte[] chunk = file.readNBytes(RESTORE_CHUNK);
          chunk.length > 0;
          chunk = file.readNBytes(RESTORE_CHUNK)) {
        request(subject, chunk, ANSWER);
      }
    }
    request(subject, EMPTY, WHOLE);
    awaitReplicas();
    return (System.nanoTime() - begun) / 1e9;
  }

  /** Each server is asked, because the leader's flag {@code current} is about its log only. */
  private void awaitReplicas() {
    TestCluster.await(
        "the replicas of NATS",
        WHOLE,
        () -> {
          LockSupport.parkNanos(LOOK_NANOS);
          return cluster.allHave(messages);
        });
  }

  private static String api(String action) {
    return "$JS.API.STREAM." + action + "." + Orders.COLLECTION;
  }

  private Document call(String action, Document body) throws IOException, InterruptedException {
    return request(api(action), body.toJson().getBytes(UTF_8), ANSWER);
  }

  private Document request(String subject, byte[] body, Duration timeout)
      throws IOException, InterruptedException {
    return checked(subject, connection.request(subject, body, timeout));
  }

  private static Document checked(String subject, Message reply) throws IOException {
    if (reply == null) {
      throw new IOException("NATS does not answer " + subject);
    }
    String text = isEmpty(reply) ? "{}" : new String(reply.getData(), UTF_8);
    Document parsed = text.startsWith("{") ? Document.parse(text) : new Document("error", text);
    if (parsed.containsKey("error")) {
      throw new IOException("NATS refuses " + subject + ": " + text);
    }
    return parsed;
  }

  private static boolean isEmpty(Message message) {
    return message.getData() == null || message.getData().length == 0;
  }

  @Override
  public void close() {
    try {
      connection.close();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    } finally {
      cluster.close();
    }
  }
}
