// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.document.bson.Doc;
import io.tapdb.election.config.HostPort;
import io.tapdb.election.core.Event;
import io.tapdb.election.message.LogPositions;
import io.tapdb.election.message.Position;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.fitness.FileHealth;
import io.tapdb.replica.fitness.ResyncSource;
import io.tapdb.replica.peer.PeerStream;
import io.tapdb.replica.peer.StreamListener;
import io.tapdb.replica.periodic.PeriodicTask;
import io.tapdb.replica.port.AdminReply;
import io.tapdb.replica.port.SetView;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The data plane of a member: executes the member's orders one at a time, with parts that fetch,
 * apply, serve and write the oplog.
 *
 * <p><b>Threads.</b> Orders and messages from other members are handled on one serial executor;
 * entries are applied on a second one. Progress is recorded on the threads on which it occurs and
 * wakes the first executor, with at most one wake-up pending.
 *
 * <p><b>One appender.</b> A new appender begins only after the previous one has ended: the commit
 * lane is idle before anything is fetched, and everything fetched is applied before the lane opens.
 * Lengthy steps, such as stepping down or a rollback, finish before the next order begins; of the
 * orders that arrive meanwhile only the last one is executed.
 */
public final class Replication implements DataPlane {
  private static final long TICK_MILLIS = 250;
  private static final long NANOS_PER_MILLI = 1_000_000;

  private enum Course {
    REST,
    FOLLOW,
    CATCH_UP,
    DRAIN,
    LEAD
  }

  private final PlaneContext context;
  private final PeriodicTask ticks;
  private final DataPlaneQueue orders;
  private final SecondarySide following;
  private final OplogServer source;
  private final PrimarySide leading;
  private final ReadErrorRecovery readErrorRecovery;
  private final ProgressEvents moved;
  private final AtomicBoolean stirred = new AtomicBoolean();
  private final AtomicBoolean seen = new AtomicBoolean();
  private Course course = Course.REST;
  private Runnable drained = () -> {};
  private volatile boolean closed;

  private Replication(DataPlaneSetup setup) {
    this.context = new PlaneContext(setup);
    this.ticks =
        PeriodicTask.every(
            context.workers(),
            TICK_MILLIS,
            () -> context.replicationExecutor().execute(this::tick));
    this.orders = new DataPlaneQueue(context.replicationExecutor());
    this.following = new SecondarySide(context, orders);
    this.source = new OplogServer(context, this::facts);
    following.source(source);
    this.leading = new PrimarySide(context);
    this.readErrorRecovery = new ReadErrorRecovery(context, orders, source, following);
    this.moved = new ProgressEvents(setup.progress(), setup.events());
  }

  /** Creates a data plane for open data; it is idle until the first order. */
  public static Replication start(DataPlaneSetup setup) {
    Replication plane = new Replication(setup);
    plane.context.oplog().begin();
    plane.following.opened();
    setup.progress().onMoved(plane::wake);
    setup.progress().onRound(plane::wakeExecutor);
    setup.progress().onAppended(plane::appended);
    plane.moved.moved();
    plane.ticks.start();
    setup
        .data()
        .damage()
        .listen(
            found -> plane.context.replicationExecutor().execute(plane.following.healing()::look));
    return plane;
  }

  @Override
  public DataMetrics metrics() {
    return context.metrics();
  }

  /** The side that serves other members. */
  OplogServer source() {
    return source;
  }

  private SourceFacts facts() {
    SetView view = context.view();
    Progress progress = context.progress();
    long term = progress.term();
    // the term advances before the view; the primary of the old term is not that of the new one
    boolean current = view != null && view.term() == term;
    int primary = current ? view.core().role().primaryId() : -1;
    return new SourceFacts(
        term,
        context.state(),
        primary,
        following.fetching().sourceId(),
        context.rollbackId(),
        progress.committed(),
        context.oplog().last());
  }

  private void wake() {
    moved.moved();
    wakeExecutor();
  }

  private void wakeExecutor() {
    if (!closed && !stirred.get() && stirred.compareAndSet(false, true)) {
      context.replicationExecutor().execute(this::move);
    }
  }

  /**
   * The commit lane appended an entry: followers with a batch in flight get it with the next one.
   */
  private void appended() {
    moved.moved();
    if (source.isWaitingForEntries()) {
      wakeExecutor();
    }
  }

  /** Passes progress on: to followers, to the engine, and to the sync source. */
  private void move() {
    stirred.set(false);
    source.pump();
    following.work();
    following.fetching().moved();
  }

  private void tick() {
    long sign = context.keepaliveMillis() * NANOS_PER_MILLI;
    source.tick(
        sign, OplogServer.MAX_KEEPALIVE_TIMEOUTS * context.silenceMillis() * NANOS_PER_MILLI);
    following.fetching().tick(sign);
    leading.tick();
    // a catch-up ends by itself, but a drain needs the data
    if (course != Course.CATCH_UP) {
      readErrorRecovery.reopenIfDue(this::resume);
    }
    following.healing().look();
    following.work();
  }

  private void resume() {
    if (course == Course.FOLLOW) {
      following.replicate();
    } else if (course == Course.DRAIN) {
      following.drain(drained);
    } else if (leading.resume()) {
      source.open();
    }
  }

  @Override
  public StreamListener opened(Doc opening, PeerStream stream) {
    return source.opened(opening, stream);
  }

  @Override
  public void updateView(SetView view) {
    context.progress().enterTerm(view.term());
    context.progress().knowsTerm(view.core().amnesia().knowsTerm());
    view.config().ifPresent(config -> context.progress().configure(config, view.core().selfId()));
    context.updateView(view);
    if (!closed && seen.compareAndSet(false, true)) {
      context
          .replicationExecutor()
          .execute(
              () -> {
                seen.set(false);
                following.fetching().see();
                source.pump();
              });
    }
  }

  @Override
  public void enterTerm(long term) {
    context.progress().enterTerm(term);
  }

  @Override
  public LogPositions oplogPositions() {
    return context.progress().own();
  }

  @Override
  public FileHealth fileHealth() {
    return following.healing().fileHealth();
  }

  @Override
  public void commitPointSeen(Position committed) {
    context.progress().learnFromMember(committed);
  }

  @Override
  public void follow(long term) {
    orders.submit(this::beginToFollow);
  }

  @Override
  public void idle() {
    orders.submit(
        () -> stop(Course.REST, () -> source.close("this member takes no part in the set")));
  }

  @Override
  public void catchUp(long term, OpTime target, List<Integer> sourceIds) {
    orders.submit(
        () -> {
          course = Course.CATCH_UP;
          following.catchUp().begin(term, target, sourceIds);
        });
  }

  @Override
  public void drain(long term) {
    orders.submit(
        () -> {
          course = Course.DRAIN;
          drained =
              () -> {
                drained = () -> {};
                context.report(new Event.Drained(term));
              };
          following.drain(drained);
        });
  }

  @Override
  public void lead(long term) {
    orders.submit(
        () -> {
          if (context.oplog().last().term() > term) {
            context.report(new Event.TermSeen(context.oplog().last().term()));
            return;
          }
          stop(
              Course.LEAD,
              () -> {
                source.open();
                leading.begin(term);
              });
        });
  }

  @Override
  public void holdWrites(boolean held) {
    context.replicationExecutor().execute(() -> leading.pauseWrites(held));
  }

  @Override
  public void stepDown(long term, String reason) {
    orders.submit(this::beginToFollow);
  }

  @Override
  public void syncFrom(HostPort host, AdminReply answer) {
    context.replicationExecutor().execute(() -> answer.done(following.fetching().force(host)));
  }

  @Override
  public void resync(ResyncSource from, AdminReply answer) {
    context.replicationExecutor().execute(() -> following.healing().resync(from, answer));
  }

  @Override
  public void begin(int level, Runnable durable) {
    orders.submit(() -> leading.initiate(level, durable));
  }

  @Override
  public RecoveryHistory recoveryHistory() {
    return new RecoveryHistory(
        context.setup().initialSync().copyStatus(), context.setup().rollback().rollbacks());
  }

  @Override
  public void close() {
    closed = true;
    ticks.stop();
    context.setup().rollback().stop();
    context.setup().initialSync().stop();
    context
        .replicationExecutor()
        .execute(
            () -> {
              orders.close();
              source.close("this member is shutting down");
              following.stop(() -> {});
            });
  }

  /** Ends all activity, and continues when nothing appends or applies any more. */
  private void stop(Course then, Runnable what) {
    boolean led = course == Course.LEAD;
    course = then;
    orders.begin();
    Runnable stopped =
        () -> {
          if (!orders.isClosed()) {
            what.run();
          }
          orders.end();
        };
    following.stop(led ? () -> leading.end(stopped) : stopped);
  }

  private void beginToFollow() {
    if (course != Course.FOLLOW) {
      stop(Course.FOLLOW, following::replicate);
    }
  }
}
