// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.wire;

import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.tapdb.perf.load.ClosedLoop;
import io.tapdb.perf.load.LoadResult;
import io.tapdb.perf.load.Report;
import io.tapdb.perf.load.ReportOptions;
import io.tapdb.perf.load.ThreadLoop;
import io.tapdb.perf.node.ChildProcess;
import io.tapdb.perf.node.NodeUnderTest;
import io.tapdb.proto.v1.RunRequest;
import io.tapdb.proto.v1.TapDbGrpc;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.bson.Document;
import org.bson.RawBsonDocument;
import org.bson.codecs.DocumentCodec;
import org.bson.types.Binary;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Measures the server's CPU time for a point read over the wire protocol, compared with a bare echo
 * of the same bytes and with a unary gRPC call, on the same number of connections.
 */
@Command(
    name = "wire",
    description = "Measures the server's CPU time for a point read over the wire protocol.",
    mixinStandardHelpOptions = true)
public final class WireBenchmark implements Callable<Integer> {
  private static final int RECORDS = 10_000;
  private static final int PAYLOAD_BYTES = 1000;

  @Option(
      names = "--connections",
      description = "connections, each with one request at a time (default: 32)")
  private int connections = 32;

  @Option(names = "--warm-up", description = "seconds before measuring (default: 12)")
  private double warmUp = 12;

  @Option(names = "--seconds", description = "seconds to measure (default: 10)")
  private double seconds = 10;

  @Option(names = "--rounds", description = "number of rounds (default: 2)")
  private int rounds = 2;

  @Mixin private final ReportOptions options = new ReportOptions();

  private Report report;
  private double echo = Double.MAX_VALUE;
  private double wire = Double.MAX_VALUE;
  private double unary = Double.MAX_VALUE;

  @Override
  public Integer call() throws IOException, InterruptedException {
    report = options.report("wire");
    report.fact("connections", connections);
    Path directory = Files.createTempDirectory("tapdb-wire");
    try (NodeUnderTest node = NodeUnderTest.start(directory)) {
      load(node);
      byte[] request = MinimalWireClient.message(find().append("$db", "wire"));
      int replyBytes = replyBytes(node.port(), request);
      for (int round = 1; round <= rounds; round++) {
        report.line("round " + round);
        wire = Math.min(wire, overSockets("wire: point read", node.port(), node::cpuTime, request));
        unary = Math.min(unary, unary(node));
        echo(node, request, replyBytes);
      }
    } finally {
      NodeUnderTest.delete(directory);
    }
    return conclude();
  }

  private static Document find() {
    return new Document("find", "reads")
        .append("filter", new Document("_id", 4711))
        .append("limit", 1)
        .append("singleBatch", true);
  }

  private static void load(NodeUnderTest node) {
    List<Document> documents = new ArrayList<>();
    for (int id = 0; id < RECORDS; id++) {
      documents.add(new Document("_id", id).append("payload", new Binary(new byte[PAYLOAD_BYTES])));
    }
    node.client().database("wire").collection("reads").insertMany(documents);
  }

  private static int replyBytes(int port, byte[] request) throws IOException {
    try (MinimalWireClient lane = new MinimalWireClient(port)) {
      int size = lane.exchange(request);
      if (size < PAYLOAD_BYTES) {
        throw new IllegalStateException("the document was not found");
      }
      return size;
    }
  }

  private void echo(NodeUnderTest node, byte[] request, int replyBytes)
      throws IOException, InterruptedException {
    List<String> arguments = List.of(String.valueOf(replyBytes));
    try (ChildProcess server =
        ChildProcess.start(EchoServer.class, node.jvmFlags(), "ready", arguments)) {
      echo = Math.min(echo, overSockets("bare echo", server.port(), server::cpuTime, request));
    }
  }

  private double overSockets(String name, int port, Supplier<Duration> cpuTime, byte[] request)
      throws IOException, InterruptedException {
    List<MinimalWireClient> lanes = new ArrayList<>();
    try {
      for (int i = 0; i < connections; i++) {
        lanes.add(new MinimalWireClient(port));
      }
      Map<Thread, MinimalWireClient> own = new ConcurrentHashMap<>();
      return measure(
          name,
          cpuTime,
          () -> own.computeIfAbsent(Thread.currentThread(), t -> take(lanes)).exchange(request));
    } finally {
      for (MinimalWireClient each : lanes) {
        each.close();
      }
    }
  }

  private static MinimalWireClient take(List<MinimalWireClient> lanes) {
    synchronized (lanes) {
      // in turn, so that the connections of warm-up and measurement are spread evenly over the
      // event loops
      MinimalWireClient lane = lanes.removeFirst();
      lanes.addLast(lane);
      return lane;
    }
  }

  private double unary(NodeUnderTest node) throws InterruptedException {
    RunRequest request =
        RunRequest.newBuilder()
            .setDatabase("wire")
            .setBson(
                com.google.protobuf.ByteString.copyFrom(
                    new RawBsonDocument(find(), new DocumentCodec()).getByteBuffer().asNIO()))
            .build();
    List<ManagedChannel> channels = new ArrayList<>();
    try {
      for (int i = 0; i < connections; i++) {
        channels.add(
            NettyChannelBuilder.forAddress("127.0.0.1", node.port())
                .usePlaintext()
                .directExecutor()
                .build());
      }
      Map<Thread, TapDbGrpc.TapDbBlockingStub> own = new ConcurrentHashMap<>();
      return measure(
          "unary call: point read",
          node::cpuTime,
          () -> {
            var unused =
                own.computeIfAbsent(Thread.currentThread(), t -> stub(channels)).run(request);
          });
    } finally {
      channels.forEach(ManagedChannel::shutdownNow);
    }
  }

  private static TapDbGrpc.TapDbBlockingStub stub(List<ManagedChannel> channels) {
    synchronized (channels) {
      ManagedChannel channel = channels.removeFirst();
      channels.addLast(channel);
      return TapDbGrpc.newBlockingStub(channel);
    }
  }

  /** The server's CPU time per request, in microseconds. */
  private double measure(String name, Supplier<Duration> cpuTime, ThreadLoop.Operation operation)
      throws InterruptedException {
    ThreadLoop loop =
        new ThreadLoop(connections, Thread.ofPlatform().daemon().name("client-", 1).factory());
    loop.during(name, new ClosedLoop.Seconds(warmUp), operation);
    Duration before = cpuTime.get();
    LoadResult measured = report.add(loop.during(name, new ClosedLoop.Seconds(seconds), operation));
    double micros = (cpuTime.get().minus(before).toNanos() / 1e3) / measured.operations();
    report.line(String.format(Locale.ROOT, "    %.1f us of the server for a request", micros));
    return micros;
  }

  private int conclude() throws IOException {
    fact("bare echo, us of the server", echo);
    fact("wire point read, us of the server", wire);
    fact("unary point read, us of the server", unary);
    fact("wire to echo", wire / echo);
    fact("wire to unary", wire / unary);
    report.targets().atMost("wire point read: times a bare echo", 2, wire / echo, "");
    report.targets().atMost("wire point read: times a unary call", 1, wire / unary, "");
    return report.conclude();
  }

  private void fact(String name, double value) {
    report.fact(name, Math.round(value * 100) / 100.0);
    report.line(String.format(Locale.ROOT, "%-40s %8.2f", name, value));
  }
}
