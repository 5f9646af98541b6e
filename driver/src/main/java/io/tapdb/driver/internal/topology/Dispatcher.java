// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver.internal.topology;

import io.tapdb.driver.TapCommandException;
import io.tapdb.driver.TapException;
import io.tapdb.driver.TapNetworkException;
import io.tapdb.driver.TapReadPreference;
import io.tapdb.driver.TapTimeoutException;
import io.tapdb.driver.internal.bson.CommandWriter;
import io.tapdb.driver.internal.session.SessionPool;
import io.tapdb.driver.internal.topology.ServerDescription.Problem;
import io.tapdb.driver.internal.wire.Await;
import io.tapdb.driver.internal.wire.LinkListener;
import io.tapdb.driver.internal.wire.PendingCall;
import io.tapdb.driver.internal.wire.Reply;
import io.tapdb.driver.internal.wire.Request;
import io.tapdb.driver.internal.wire.ServerLink;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.Document;

/**
 * Routes every command: selects a server, lets the command wait while none is suitable, and hands
 * it to {@link Retries} if it fails.
 *
 * <p>As long as the primary is known, sending to it costs a single volatile read here. Commands
 * without a suitable server wait in the {@link PendingCommands} until the topology changes, or fail
 * after the selection timeout.
 *
 * <p>The topology changes only on the timer's thread. To avoid a failed primary at once, the thread
 * that notices the failure clears {@code primary}; retries are queued on the timer's thread behind
 * the topology update.
 */
public final class Dispatcher implements LinkListener, AutoCloseable {
  /** Bytes that a message adds to the command: its id and the database name. */
  private static final int ENVELOPE_BYTES = 1024;

  /** Time to wait for a server to end the sessions when the client closes. */
  private static final int FAREWELL_MILLIS = 500;

  private final TopologySettings settings;
  private final ScheduledThreadPoolExecutor timer;
  private final PendingCommands pendingCommands;
  private final Retries retries;
  private final AtomicBoolean hurried = new AtomicBoolean();
  private final List<Consumer<Document>> listeners = new CopyOnWriteArrayList<>();
  private final SessionPool sessions = new SessionPool();
  private final Topology topology;
  private volatile Routes routes;
  private volatile ServerLink primary;
  private volatile ServerLimits limits = ServerLimits.USUAL;
  private volatile boolean ofSet;
  private volatile boolean closed;

  private Dispatcher(TopologySettings settings) {
    this.settings = settings;
    this.timer =
        new ScheduledThreadPoolExecutor(
            1,
            Thread.ofPlatform().daemon().name("tapdb-driver-timer").factory(),
            // after the client has closed, further tasks are dropped
            new ThreadPoolExecutor.DiscardPolicy());
    timer.setRemoveOnCancelPolicy(true);
    this.pendingCommands =
        new PendingCommands(timer, settings.times().selectionMillis(), this::findsNoServer);
    this.retries = new Retries(this, timer, settings.times().selectionMillis());
    this.topology = Topology.of(settings, timer, this);
    this.routes = topology.routes();
    this.ofSet = routes.isOfSet();
    int limit = settings.times().commandMillis();
    if (limit > 0) {
      long period = Math.clamp(limit / 8, 2, 250);
      var unused =
          timer.scheduleWithFixedDelay(this::expireCalls, period, period, TimeUnit.MILLISECONDS);
    }
  }

  /** A dispatcher that connects on the first command. */
  public static Dispatcher open(TopologySettings settings) {
    return new Dispatcher(settings);
  }

  /** The limits that a server last reported. */
  public ServerLimits limits() {
    return limits;
  }

  /**
   * Whether the client is connected directly to a member of a set. A secondary then answers only
   * reads whose read preference allows it.
   */
  public boolean isDirectToMember() {
    return ofSet && isSingle();
  }

  boolean isClosed() {
    return closed;
  }

  boolean isSingle() {
    return routes.description().type() == TopologyType.SINGLE;
  }

  /** Whether the servers are members of a set, as last reported. */
  public boolean isSet() {
    return ofSet;
  }

  /** The session pool. */
  public SessionPool sessions() {
    return sessions;
  }

  /** Describes the topology for users and tools. */
  public Document describe() {
    return TopologyReport.of(routes.description());
  }

  /** Registers a listener for significant topology changes, called on a thread of the driver. */
  public void listen(Consumer<Document> listener) {
    listeners.add(listener);
  }

  /** Sends a command without blocking; it fails if too many are waiting. */
  public <R> PendingCall<R> send(Request request, Function<? super Reply, ? extends R> reader) {
    PendingCall<R> call = PendingCall.of(request, reader, false);
    dispatch(call);
    return call;
  }

  /**
   * Sends a command that must not be refused; the number of such commands is limited by other
   * means.
   */
  public <R> PendingCall<R> sendUnbounded(
      Request request, Function<? super Reply, ? extends R> reader) {
    PendingCall<R> call = PendingCall.of(request, reader, true);
    dispatch(call);
    return call;
  }

  /**
   * Sends a command that repeats a failed one in another form. It is sent after the topology update
   * with the reason of that failure, so that it does not go to the same broken server.
   */
  public <R> PendingCall<R> sendRepetition(
      Request request, Function<? super Reply, ? extends R> reader) {
    PendingCall<R> call = PendingCall.of(request, reader, true);
    retries.schedule(call, 0);
    return call;
  }

  /** Sends a command and blocks until the reply arrives. */
  public Reply call(Request request) {
    return call(request, Function.identity());
  }

  /** Sends a command and blocks until the reply arrives; the waiting thread decodes it. */
  public <R> R call(Request request, Function<? super Reply, ? extends R> reader) {
    Await.check();
    PendingCall<Reply> call = sendUnbounded(request, Function.<Reply>identity());
    while (true) {
      Reply reply = Await.on(call);
      try {
        return reader.apply(reply);
      } catch (TapCommandException failure) {
        call = call.successor();
        if (!refused(call, reply.origin(), failure)) {
          throw call.failureToReport(failure);
        }
      }
    }
  }

  private void dispatch(PendingCall<?> call) {
    int size = call.request().command().getSize();
    if (size > limits.messageBytes() - ENVELOPE_BYTES) {
      // gRPC would end the stream, and with it all other commands on it
      call.fail(
          new TapException(
              "The command has "
                  + size
                  + " bytes, which exceeds the maximum message size of "
                  + limits.messageBytes()
                  + "."));
      return;
    }
    ServerLink link = primary;
    if (link != null && call.request().goesToPrimary()) {
      link.submit(call);
    } else {
      route(call, true);
    }
  }

  /**
   * Sends a call to its server, or lets it wait for one; a new call fails if too many are waiting.
   */
  void route(PendingCall<?> call, boolean fresh) {
    Routes seen = routes;
    ServerLink link = linkFor(call.request(), seen);
    if (link != null) {
      link.submit(call);
    } else if (seen.permanentProblem() != null) {
      call.fail(new TapException("No server can be used: " + seen.permanentProblem()));
    } else if (fresh
        && !call.isPatient()
        && pendingCommands.size() >= settings.link().maxQueued()) {
      call.fail(
          new TapException(
              "No server is known, and "
                  + pendingCommands.size()
                  + " commands wait for one already: wait for them, or raise maxQueued."));
    } else {
      pendingCommands.add(call);
      requestSelection(call.request(), seen);
    }
  }

  private ServerLink linkFor(Request request, Routes seen) {
    if (request.pinned() != null) {
      return request.pinned();
    }
    TapReadPreference preference = request.preference();
    return preference == null ? primary : seen.any(preference);
  }

  /**
   * Makes sure that a call that has just started to wait does not miss a concurrent topology
   * change, and speeds up server selection.
   */
  private void requestSelection(Request request, Routes seen) {
    if (closed) {
      pendingCommands.drainTo(waiting -> waiting.fail(closedException()));
    } else if (routes != seen || linkFor(request, seen) != null) {
      pendingCommands.drainTo(waiting -> route(waiting, false));
    } else if (hurried.compareAndSet(false, true)) {
      timer.execute(
          () -> {
            hurried.set(false);
            topology.checkAllSoon();
          });
    }
  }

  static TapException closedException() {
    return new TapException("The client was closed.");
  }

  /** Whether a command waits for a server. */
  boolean isSearching() {
    return !closed && !pendingCommands.isEmpty();
  }

  /** Ends the commands that wait for a server. */
  void failWaiting(TapException why) {
    pendingCommands.drainTo(waiting -> waiting.fail(why));
  }

  /** Called when the topology has changed or was confirmed. */
  void published(Routes now) {
    Routes before = routes;
    if (now.limits() != null) {
      limits = now.limits();
      ofSet = now.isOfSet();
    }
    routes = now;
    primary = closed ? null : now.primary();
    if (closed) {
      now.links().values().forEach(ServerLink::close);
    }
    pendingCommands.drainTo(waiting -> route(waiting, false));
    if (!listeners.isEmpty() && TopologyReport.differ(before.description(), now.description())) {
      Document report = describe();
      // a task for each, so that a failure affects only one
      listeners.forEach(listener -> timer.execute(() -> listener.accept(report)));
    }
  }

  @Override
  public void broke(ServerLink link, TapNetworkException reason) {
    avoid(link);
    timer.execute(() -> topology.broke(link, reason));
  }

  private void avoid(ServerLink link) {
    if (primary == link) {
      primary = null;
    }
  }

  @Override
  public void unsent(PendingCall<?> call, TapNetworkException reason) {
    if (call.request().pinned() != null) {
      call.fail(new TapNetworkException(reason.getMessage(), reason.getCause()));
    } else if (!call.isDone()) {
      call.returnedUnsent();
      retries.schedule(call, 0);
    }
  }

  @Override
  public void lost(PendingCall<?> call, TapNetworkException failure) {
    retries.lost(call, failure);
  }

  @Override
  public boolean refused(PendingCall<?> call, ServerLink link, TapCommandException failure) {
    if (ErrorCodes.contradictsState(failure)) {
      avoid(link);
      Problem problem =
          new Problem("it answered a command with an error: " + failure.getMessage(), null);
      BsonDocument version = failure.reply().getDocument("topologyVersion", null);
      TopologyVersion counted = version == null ? null : TopologyVersion.of(version);
      timer.execute(() -> topology.refused(link, problem, counted));
    }
    return retries.refused(call, failure);
  }

  private void findsNoServer(PendingCall<?> call) {
    TopologyDescription description = routes.description();
    TapReadPreference preference = call.request().preference();
    Throwable cause = call.previousFailure() == null ? description.cause() : call.previousFailure();
    call.fail(
        new TapTimeoutException(
            "No usable server was found within "
                + settings.times().selectionMillis()
                + " ms"
                + (preference == null ? "" : " for the read preference " + preference)
                + ": "
                + description.text(),
            cause));
  }

  private void expireCalls() {
    long now = System.nanoTime();
    pendingCommands.forEach(call -> expire(call, now));
    retries.forEachPausing(call -> expire(call, now));
    for (ServerLink link : routes.links().values()) {
      link.forEach(call -> expire(call, now));
    }
  }

  private void expire(PendingCall<?> call, long now) {
    int limit = settings.times().commandMillis();
    if (isOlder(call.startNanos(), limit, now)) {
      call.giveUp(new TapTimeoutException("The command was not answered within " + limit + " ms."));
    }
  }

  static boolean isOlder(long sinceNanos, int millis, long now) {
    return now - sinceNanos >= TimeUnit.MILLISECONDS.toNanos(millis);
  }

  /** Ends the sessions on a server, which would otherwise drop them after 30 minutes. */
  private void endSessions() {
    List<BsonDocument> ids = sessions.empty();
    ServerLink link = routes.any(TapReadPreference.PRIMARY_PREFERRED);
    if (!ids.isEmpty() && link != null) {
      BsonDocument end = new BsonDocument("endSessions", new BsonArray(ids));
      Request request = Request.of("admin", CommandWriter.whole(end)).pinnedTo(link);
      Await.briefly(sendUnbounded(request, reply -> reply), FAREWELL_MILLIS);
    }
  }

  /** Fails all pending and future commands. */
  @Override
  public void close() {
    if (!closed) {
      endSessions();
    }
    closed = true;
    primary = null;
    timer.shutdownNow();
    routes.links().values().forEach(ServerLink::close);
    pendingCommands.drainTo(call -> call.fail(closedException()));
    retries.failPausing();
  }
}
