// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver.fake;

import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.tapdb.proto.v1.SessionReply;
import io.tapdb.proto.v1.SessionRequest;
import io.tapdb.proto.v1.TapDbGrpc;
import io.tapdb.testkit.Eventually;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.bson.BsonDocument;

/**
 * A server on a real socket that keeps documents in memory and misbehaves on demand: it answers
 * late, out of order, with errors or not at all, stops reading, and breaks its streams.
 */
public final class FakeServer extends TapDbGrpc.TapDbImplBase implements AutoCloseable {
  /** Start of the ephemeral port range, whose ports could be taken while a server is down. */
  private static final int FIRST_OF_CONNECTIONS = 32_768;

  private static final int MIN_PORT = 20_000;

  /** The maximum message size of the protocol; gRPC ends the stream of a client that exceeds it. */
  private static final int MAX_MESSAGE_BYTES = 48_000_000;

  private final FakeStore store = new FakeStore();
  private final Map<String, Consumer<FakeCommand>> behaviours = new ConcurrentHashMap<>();
  private final Queue<FakeCommand> received = new ConcurrentLinkedQueue<>();
  private final Queue<Long> cancels = new ConcurrentLinkedQueue<>();
  private final Queue<FakeSession> thirsty = new ConcurrentLinkedQueue<>();
  private final Set<FakeSession> sessions = ConcurrentHashMap.newKeySet();
  private final AtomicInteger opened = new AtomicInteger();
  private final AtomicInteger largest = new AtomicInteger();
  private final Queue<FakeCommand> frozen = new ConcurrentLinkedQueue<>();
  private final FakeHello hello = new FakeHello();
  private volatile boolean isFrozen;
  private volatile boolean reading = true;
  private Server server;
  private int port;

  private FakeServer() {}

  /** A server on a free port. */
  public static FakeServer start() {
    FakeServer server = new FakeServer();
    Eventually.until(
        "a port is free",
        () -> {
          server.port = ThreadLocalRandom.current().nextInt(MIN_PORT, FIRST_OF_CONNECTIONS);
          return server.tryToListen();
        });
    return server;
  }

  private boolean tryToListen() {
    try {
      server =
          NettyServerBuilder.forAddress(
                  new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
              .directExecutor()
              .maxInboundMessageSize(MAX_MESSAGE_BYTES)
              .addService(this)
              .build()
              .start();
      return true;
    } catch (IOException taken) {
      return false;
    }
  }

  /** Stops as if killed. */
  public void stop() {
    hello.forget();
    server.shutdownNow();
    try {
      server.awaitTermination();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Restarts on the same port with the same documents. */
  public void restart() {
    stop();
    startAgain();
  }

  /**
   * Restarts after {@link #stop}. A socket that is registered with a selector is released only at
   * the selector's next turn, which may come after gRPC has reported its end.
   */
  public void startAgain() {
    Eventually.until("port " + port + " is free again", this::tryToListen);
  }

  @Override
  public void close() {
    stop();
  }

  /** Its address. */
  public String host() {
    return "127.0.0.1:" + port;
  }

  /** Its URI; options can be appended. */
  public String uri(String options) {
    return "tapdb://" + host() + "/test?" + options;
  }

  /** Its documents. */
  public FakeStore store() {
    return store;
  }

  /** Handles commands with this name in this way. */
  public void on(String command, Consumer<FakeCommand> behaviour) {
    behaviours.put(command, behaviour);
  }

  /** Answers commands with this name with this document, in shell syntax. */
  public void answer(String command, String reply) {
    on(command, received -> received.reply(reply));
  }

  /** Keeps commands with this name for the test to answer. */
  public Queue<FakeCommand> hold(String command) {
    Queue<FakeCommand> held = new ConcurrentLinkedQueue<>();
    on(command, held::add);
    return held;
  }

  /** Handles commands with this name normally again. */
  public void behave(String command) {
    behaviours.remove(command);
  }

  /** Handles a command normally. */
  public void handle(FakeCommand command) {
    if (command.name().equals("hello")) {
      hello.ask(command);
    } else {
      command.reply(store.run(command.database(), command.document()));
    }
  }

  /** Changes fields of its {@code hello} reply; the others stay. */
  public void hello(String fields) {
    hello.say(BsonDocument.parse(fields));
  }

  /** Reports a topology version from now on, and supports awaitable {@code hello}. */
  public void countChanges() {
    hello.count();
  }

  /** Its topology version as in commands; null if it has none. */
  public BsonDocument topologyVersion() {
    return hello.version();
  }

  /** Number of clients that wait for its next change. */
  public int waitingForChanges() {
    return hello.waiting();
  }

  /** Freezes like a stopped process: connections stay open, nothing is answered. */
  public void freeze() {
    isFrozen = true;
  }

  /** Resumes after a freeze. */
  public void thaw() {
    isFrozen = false;
    for (FakeCommand command = frozen.poll(); command != null; command = frozen.poll()) {
      answer(command);
    }
  }

  /** Reads no more commands than gRPC has buffered already. */
  public void stopReading() {
    reading = false;
  }

  /** Reads commands again. */
  public void readAgain() {
    reading = true;
    for (FakeSession session = thirsty.poll(); session != null; session = thirsty.poll()) {
      session.request();
    }
  }

  /** Ends all streams, but not the connection. */
  public void breakStreams() {
    sessions.forEach(session -> session.end(Status.UNAVAILABLE.withDescription("told to break")));
  }

  /** The received commands, without {@code hello}. */
  public List<FakeCommand> commands() {
    return received.stream()
        .filter(command -> !command.name().equals("hello") && !command.name().equals("ping"))
        .toList();
  }

  /** The received commands with this name. */
  public List<BsonDocument> commands(String name) {
    return received.stream()
        .filter(command -> command.name().equals(name))
        .map(FakeCommand::document)
        .toList();
  }

  /** The last received command with this name. */
  public BsonDocument last(String name) {
    return commands(name).getLast();
  }

  /** Number of received cancellations. */
  public int cancels() {
    return cancels.size();
  }

  /** Number of streams opened so far. */
  public int opened() {
    return opened.get();
  }

  /** Number of open streams. */
  public int open() {
    return sessions.size();
  }

  /** Size of the largest received message. */
  public int largestMessage() {
    return largest.get();
  }

  @Override
  public StreamObserver<SessionRequest> session(StreamObserver<SessionReply> out) {
    FakeSession session = new FakeSession(this, (ServerCallStreamObserver<SessionReply>) out);
    opened.incrementAndGet();
    sessions.add(session);
    readOn(session);
    return session;
  }

  void readOn(FakeSession session) {
    if (reading) {
      session.request();
    } else {
      thirsty.add(session);
    }
  }

  void received(FakeCommand command, int size) {
    largest.accumulateAndGet(size, Math::max);
    received.add(command);
    if (isFrozen) {
      frozen.add(command);
    } else {
      answer(command);
    }
  }

  private void answer(FakeCommand command) {
    Consumer<FakeCommand> behaviour = behaviours.get(command.name());
    try {
      if (behaviour == null) {
        handle(command);
      } else {
        behaviour.accept(command);
      }
    } catch (RuntimeException | AssertionError e) {
      command.fail(8, "UnknownError", "the fake server failed: " + e);
    }
  }

  void cancelled(long id) {
    cancels.add(id);
  }

  void ended(FakeSession session) {
    sessions.remove(session);
  }
}
