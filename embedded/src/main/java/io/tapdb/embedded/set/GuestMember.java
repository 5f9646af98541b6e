// SPDX-License-Identifier: Apache-2.0
package io.tapdb.embedded.set;

import io.tapdb.commands.ReplicaNode;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.election.message.MemberState;
import io.tapdb.embedded.EmbeddedException;
import io.tapdb.embedded.EmbeddedOptions;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.port.Connection;
import io.tapdb.replica.port.ReplySink;
import io.tapdb.replica.port.SetView;
import io.tapdb.server.config.SecurityOptions;
import io.tapdb.server.config.ServerOptions;
import io.tapdb.server.log.ServerLog;
import io.tapdb.server.process.Hosting;
import io.tapdb.server.process.NodeProcess;
import io.tapdb.server.process.NodeProcess.Ending;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** One member over all its starts, with the faults that it is to have. Thread-safe. */
final class GuestMember {
  private static final long OPLOG_MEGABYTES = 512;
  private static final long CACHE_MEGABYTES = 32;
  private static final long MIN_HEAP_BYTES = 128L << 20;
  private static final long MAX_HEAP_BYTES = 1L << 30;

  private final int number;
  private final ServerOptions options;
  private final boolean isTemporary;
  private final long heapBytes;
  private final Map<String, Doc> failPoints = new HashMap<>();
  private ServerLog log;

  /** Tells the ends that a node asks for from late ones of its predecessor. */
  private int starts;

  private volatile NodeProcess process;
  private volatile Throwable fault;

  GuestMember(int number, EmbeddedOptions set, Site site) {
    Map<String, String> parameters = new HashMap<>(set.parameters());
    parameters.putIfAbsent("enableTestCommands", "true");
    this.number = number;
    this.isTemporary = site.isTemporary();
    this.heapBytes =
        Math.clamp(
            Runtime.getRuntime().maxMemory() / 2 / set.members(), MIN_HEAP_BYTES, MAX_HEAP_BYTES);
    this.options =
        new ServerOptions(
            set.name(),
            site.data(number),
            site.port(number),
            ServerOptions.DEFAULT_BIND_ADDRESS,
            OPLOG_MEGABYTES,
            0,
            CACHE_MEGABYTES,
            ServerOptions.ROCKSDB,
            site.log(number),
            parameters,
            SecurityOptions.NONE);
  }

  int number() {
    return number;
  }

  String host() {
    return options.bindAddress() + ":" + options.port();
  }

  /** Starts it unless it runs; on one of the {@link GuestThreads}. */
  synchronized void start() throws IOException {
    if (process != null) {
      return;
    }
    int start = ++starts;
    fault = null;
    log = ServerLog.apart(options.logFile());
    try {
      Hosting guest =
          new Hosting(
              true,
              isTemporary,
              /* isSearched= */ true,
              heapBytes,
              code -> endSoon(start, null),
              cause -> endSoon(start, cause));
      process =
          NodeProcess.start(
              options,
              List.of(),
              log,
              guest,
              node -> failPoints.forEach((name, data) -> configure(node, name, data)));
    } finally {
      if (process == null) {
        log.close();
      }
    }
  }

  /** The node's own threads cannot wait for their end. */
  private void endSoon(int start, Throwable cause) {
    var unused = GuestThreads.begin(() -> endItself(start, cause));
  }

  private synchronized void endItself(int start, Throwable cause) throws IOException {
    if (start == starts && process != null) {
      fault = cause;
      end(cause == null ? Ending.HANDOVER : Ending.CRASH);
    }
  }

  /** Ends it if it runs; on one of the {@link GuestThreads}. */
  synchronized void end(Ending how) throws IOException {
    NodeProcess ending = process;
    if (ending != null) {
      process = null;
      try {
        ending.end(how);
      } finally {
        log.close();
      }
    }
  }

  /** Turns a fail point on, also for later starts, or off if there are no data. */
  synchronized void failPoint(String name, Doc data) {
    Doc before = data.isEmpty() ? failPoints.remove(name) : failPoints.put(name, data);
    if (before != null || !data.isEmpty()) {
      node().ifPresent(node -> GuestThreads.run(() -> configure(node, name, data)));
    }
  }

  /** Turns all fail points off, also those that clients have turned on. */
  synchronized void disarm() {
    failPoints.clear();
    node().ifPresent(node -> GuestThreads.run(node.failPoints()::disarm));
  }

  private static void configure(ReplicaNode node, String name, Doc data) {
    node.failPoints().configure(name, Value.of(data.isEmpty() ? "off" : "alwaysOn"), data);
  }

  private Optional<ReplicaNode> node() {
    return Optional.ofNullable(process).map(NodeProcess::node);
  }

  private Optional<SetView> view() {
    return node().map(node -> node.membership().view());
  }

  boolean isRunning() {
    return process != null;
  }

  /** Whether it has found itself in a configuration, and is not the primary. */
  boolean isFollower() {
    return view()
        .filter(view -> view.state() != MemberState.PRIMARY)
        .flatMap(SetView::self)
        .isPresent();
  }

  boolean isWritable() {
    return view().filter(SetView::isWritable).isPresent();
  }

  long term() {
    return view().map(SetView::term).orElse(0L);
  }

  OpTime applied() {
    return node()
        .map(node -> node.membership().progress().own().applied().opTime())
        .orElse(OpTime.NULL);
  }

  /** Whether it knows a primary, and serves reads that show that entry. */
  boolean shows(OpTime entry) {
    return !entry.isAfter(applied())
        && view().filter(SetView::isReadable).flatMap(SetView::primary).isPresent();
  }

  /** Throws if it has stopped itself, where a process would have ended with an error. */
  void checkSound() {
    Throwable cause = fault;
    if (cause != null) {
      throw new EmbeddedException("member " + number + " has stopped itself: " + cause, cause);
    }
  }

  /** The reply to a command that must succeed. */
  Doc run(String database, Doc command) {
    Doc reply = ask(database, command);
    if (refusal(reply) != null) {
      checkSound();
      throw new EmbeddedException(
          command.firstName() + " failed on member " + number + ": " + refusal(reply));
    }
    return reply;
  }

  /** The reply to a command, which may be a {@link #refusal}. */
  Doc ask(String database, Doc command) {
    CompletableFuture<Doc> reply = new CompletableFuture<>();
    dispatch(database, command, answer -> reply.complete(answer.detached()));
    GuestThreads.await(
        () -> reply.isDone() || hasEnded(),
        () -> "member " + number + " has not answered " + command.firstName());
    if (!reply.isDone()) {
      throw down();
    }
    return reply.join();
  }

  /** Waits for an end that is in progress, which may still bring replies. */
  private synchronized boolean hasEnded() {
    return process == null;
  }

  private EmbeddedException down() {
    checkSound();
    return new EmbeddedException("member " + number + " is down");
  }

  /** A short command runs inside this call, so the stores must not be closed meanwhile. */
  private synchronized void dispatch(String database, Doc command, ReplySink sink) {
    ReplicaNode node = node().orElseThrow(this::down);
    Connection connection = new Connection(Connection.UNNUMBERED, "127.0.0.1:0");
    GuestThreads.run(
        () -> node.dispatcher().dispatch(connection, database, command.toByteArray(), sink));
  }

  /** What went wrong according to a reply, or null. */
  static String refusal(Doc reply) {
    Value ofWrites = reply.get(reply.has("writeErrors") ? "writeErrors" : "writeConcernError");
    if (reply.has("errmsg")) {
      return reply.get("errmsg").string();
    }
    return ofWrites.isMissing() ? null : ofWrites.toString();
  }

  @Override
  public String toString() {
    return "member " + number + " is " + view().map(view -> view.state().name()).orElse("down");
  }
}
