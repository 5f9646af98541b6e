// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.member;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.election.VoteRecord;
import io.tapdb.election.config.ConfigRefusal;
import io.tapdb.election.config.ConfigRules;
import io.tapdb.election.config.HostPort;
import io.tapdb.election.config.MemberList;
import io.tapdb.election.config.SetConfig;
import io.tapdb.election.core.CoreSettings;
import io.tapdb.election.core.ElectionCore;
import io.tapdb.election.core.Event;
import io.tapdb.election.message.HeartbeatReply;
import io.tapdb.election.message.HeartbeatRequest;
import io.tapdb.election.message.LogPositions;
import io.tapdb.election.message.MemberState;
import io.tapdb.election.message.NodeReport;
import io.tapdb.election.message.Position;
import io.tapdb.election.message.VoteMessage;
import io.tapdb.election.message.VoteReply;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.fitness.FileHealth;
import io.tapdb.replica.fitness.Fitness;
import io.tapdb.replica.fitness.ResyncSource;
import io.tapdb.replica.fitness.Role;
import io.tapdb.replica.fitness.SearchFitness;
import io.tapdb.replica.level.ReportedLevels;
import io.tapdb.replica.level.RequiredLevels;
import io.tapdb.replica.peer.Line;
import io.tapdb.replica.peer.StreamAcceptor;
import io.tapdb.replica.port.AdminReply;
import io.tapdb.replica.port.NodeLog;
import io.tapdb.replica.port.NodePorts;
import io.tapdb.replica.port.SetView;
import io.tapdb.replica.sync.DataEvents;
import io.tapdb.replica.sync.DataMetrics;
import io.tapdb.replica.sync.DataPlane;
import io.tapdb.replica.sync.Progress;
import io.tapdb.replica.sync.RecoveryHistory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.bson.types.ObjectId;

/**
 * A member of a set: connects the election core, which only decides, to disk, network and data.
 *
 * <p><b>Threads.</b> Everything runs on one serial executor, one event after another. Other threads
 * submit events and read the {@link SetView} that each event publishes. Events that result from
 * effects, such as a vote that was stored, are handled before the next event.
 */
public final class Member implements Membership, DataEvents {
  private static final long SOON_MILLIS = 20;
  private static final int LOG_HEARTBEAT = 7310412;

  private final MemberSetup setup;
  private final DataPlane data;
  private final NodePorts ports;
  private final HoldingExecutor loop;
  private final ElectionCore core;
  private final SelfDiscovery search;
  private final EffectRunner effects;
  private final ChangeWaiters changes = new ChangeWaiters();
  private final WakeUpTimer clockwork;
  private final ElectionMessages outbox;
  private final Deque<Event> events = new ArrayDeque<>();
  private final ReportedLevels reportedLevels = new ReportedLevels();
  private final LevelGuard guard;
  private final ConfigChange change;
  private final CurrentConfig config;
  private LogPositions seen = LogPositions.NONE;
  private Position seenCommitted = Position.NONE;
  private CoreSettings settings = CoreSettings.DEFAULT;
  private Event.FitnessChanged fitness = Event.FitnessChanged.FULL;
  private boolean taking;

  private volatile SetView view;
  private volatile boolean closed;
  private volatile String whyUnformed = "";

  public Member(MemberSetup setup, NodePorts ports) {
    this.setup = setup;
    this.ports = ports;
    this.core = setup.core();
    this.loop = new HoldingExecutor(ports.threads().serial("member"));
    this.data = setup.data().apply(this);
    this.search =
        new SelfDiscovery(ports.peers(), ports.workers().reserve(), loop, setup.processId());
    ports.process().certainAddress().ifPresent(search::assumeOwn);
    this.outbox =
        new ElectionMessages(
            ports.peers(),
            ports.clock(),
            ports.log(),
            levels().supported(),
            reportedLevels,
            this::post);
    this.effects = new EffectRunner(this, data, ports, outbox);
    this.clockwork =
        new WakeUpTimer(ports.workers().reserve(), ports.clock(), () -> post(new Event.Tick()));
    this.view = new SetView(core.view(), setup.processId(), 0, ports.clock().nanos());
    this.config = new CurrentConfig(this, setup, ports, search, effects);
    this.guard = new LevelGuard(outbox, reportedLevels, loop, setup);
    this.change = new ConfigChange(this, setup, ports, outbox, guard);
    // the data plane may have reported events while the member was still being constructed
    loop.open();
  }

  /**
   * Loads the stored configuration, if there is one.
   *
   * @throws IOException if it is damaged; the message says what to do
   */
  public void start() throws IOException {
    config.load();
    new PrimaryProcessWatch(ports.peers(), this::view, this::post).begin();
    post(new Event.Tick());
  }

  /** Submits an event, from any thread. */
  public void post(Event event) {
    loop.execute(() -> take(event));
  }

  /** Runs a task between two events. */
  void execute(Runnable task) {
    loop.execute(task);
  }

  void take(Event event) {
    if (closed) {
      return;
    }
    events.add(event);
    if (taking) {
      // the result of an effect
      return;
    }
    taking = true;
    while (!events.isEmpty()) {
      lookAtLog();
      lookAtSettings();
      Event next = events.poll();
      core.on(next, nowMillis()).forEach(effects::run);
    }
    taking = false;
    publish();
    effects.updateDataPlane(view);
    change.look(view);
    clockwork.wakeAt(core.nextWakeUp(), nowMillis());
  }

  /** Reads the current end of the oplog, so that no decision is based on an old one. */
  private void lookAtLog() {
    LogPositions now = data.oplogPositions();
    FileHealth files = data.fileHealth();
    Role.Lead lead = role(files).lead();
    Event.FitnessChanged fit =
        new Event.FitnessChanged(
            files.durabilityFloor(),
            lead != Role.Lead.NEVER,
            lead == Role.Lead.AS_LAST_RESORT,
            files.isDiskFull(),
            files.isStuck());
    if (!fit.equals(fitness)) {
      fitness = fit;
      core.on(fit, nowMillis()).forEach(effects::run);
    }
    Position committed = setup.progress().committed();
    if (!now.equals(seen) || !committed.equals(seenCommitted)) {
      seen = now;
      seenCommitted = committed;
      core.on(new Event.LogMoved(now, committed), nowMillis()).forEach(effects::run);
    }
  }

  private void lookAtSettings() {
    CoreSettings now = setup.settings().get();
    if (!now.equals(settings)) {
      settings = now;
      core.on(new Event.SettingsChanged(now), nowMillis()).forEach(effects::run);
    }
  }

  @Override
  public void report(Event event) {
    post(event);
  }

  @Override
  public void reportLatest(Supplier<List<Event>> moved) {
    ports
        .workers()
        .reserve()
        .schedule(SOON_MILLIS, () -> loop.execute(() -> moved.get().forEach(this::take)));
  }

  private long nowMillis() {
    return ports.clock().nanos() / 1_000_000;
  }

  /** Publishes the state of the core to other threads and to clients. */
  void publish() {
    SetView before = view;
    SetView after =
        new SetView(core.view(), setup.processId(), before.counter(), ports.clock().nanos());
    if (after.state() != before.state()) {
      // before any client sees the new state
      setup.searchWatch().review(after);
    }
    after = after.withWithdrawn(!role().isOffered());
    if (after.differsForClients(before)) {
      after = after.withCounter(before.counter() + 1);
    }
    view = after;
    data.updateView(after);
    if (after.counter() != before.counter()) {
      changes.moved(after.counter());
    }
  }

  /** Makes a vote durable. */
  void store(VoteRecord vote) {
    try {
      setup.files().store(vote);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
    take(new Event.VoteStored(vote));
  }

  /** The configuration of this member. */
  CurrentConfig config() {
    return config;
  }

  ConfigChange configChange() {
    return change;
  }

  boolean isClosed() {
    return closed;
  }

  String setName() {
    return setup.setName();
  }

  DataPlane data() {
    return data;
  }

  boolean hasData() {
    return !data.oplogPositions().written().opTime().equals(OpTime.NULL);
  }

  RequiredLevels levels() {
    return setup.levels();
  }

  SelfDiscovery search() {
    return search;
  }

  ElectionCore core() {
    return core;
  }

  @Override
  public boolean isInSet() {
    return true;
  }

  @Override
  public RecoveryHistory recoveryHistory() {
    return data.recoveryHistory();
  }

  @Override
  public StreamAcceptor streams() {
    return data;
  }

  @Override
  public SetView view() {
    return view;
  }

  @Override
  public Progress progress() {
    return setup.progress();
  }

  @Override
  public Optional<Line> line(HostPort from) {
    return ports.peers().line(from);
  }

  @Override
  public DataMetrics replicationMetrics() {
    return data.metrics();
  }

  @Override
  public SearchWatch.Status searchStatus() {
    return setup.searchWatch().status();
  }

  @Override
  public Role role() {
    return role(data.fileHealth());
  }

  private Role role(FileHealth files) {
    return Fitness.role(files, searchStatus().verdict(), view.state() == MemberState.PRIMARY);
  }

  @Override
  public void reviewSearch() {
    SearchFitness.Verdict before = searchStatus().verdict();
    setup.searchWatch().review(view);
    if (!before.equals(searchStatus().verdict())) {
      post(new Event.Tick());
    }
  }

  @Override
  public SearchFitness.Retry searchRetry(String indexId, SearchFitness.Reach reach) {
    return setup.searchWatch().retry(view, indexId, reach);
  }

  @Override
  public int rollbackId() {
    try {
      return setup.files().rollbackId();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  @Override
  public boolean isConfigCommitted() {
    return Reconfiguration.isHeld(view.core());
  }

  @Override
  public void whenChanged(long counter, Runnable task) {
    changes.add(counter, task);
  }

  @Override
  public void forget(Runnable task) {
    changes.remove(task);
  }

  @Override
  public void ask(LongFunction<Event> event, AdminReply answer) {
    loop.execute(() -> take(event.apply(effects.expectAnswer(answer))));
  }

  @Override
  public void heartbeat(HeartbeatRequest request, Consumer<HeartbeatReply> reply) {
    ports
        .log()
        .detail(
            NodeLog.Component.REPL_HB,
            LOG_HEARTBEAT,
            "Received a heartbeat",
            () -> new DocWriter().put("host", request.from()).put("term", request.term()));
    loop.execute(() -> take(new Event.HeartbeatAsked(effects.expectHeartbeat(reply), request)));
  }

  @Override
  public void vote(VoteMessage question, Consumer<VoteReply> reply) {
    loop.execute(
        () -> {
          boolean ownSet = isOwnSet(question);
          if (ownSet && !question.request().dryRun()) {
            // from here on, progress reports carry the new term; the end of the oplog is read
            // afterwards, so it includes everything reported in earlier terms
            data.enterTerm(question.request().term());
          }
          take(new Event.VoteAsked(effects.expectVote(reply), question));
        });
  }

  /** Another set may have the same name. */
  private boolean isOwnSet(VoteMessage question) {
    Optional<ObjectId> own = view.config().flatMap(config -> config.settings().replicaSetId());
    boolean sameId = own.isEmpty() || question.setId().isEmpty() || own.equals(question.setId());
    return sameId && question.request().setName().equals(setup.setName());
  }

  @Override
  public MemberList listed() {
    return setup.listed();
  }

  @Override
  public String whyUnformed() {
    return whyUnformed;
  }

  @Override
  public String whyUnplaced() {
    return config.whyUnplaced();
  }

  void whyUnformed(String reason) {
    whyUnformed = reason;
  }

  @Override
  public void describe(Consumer<NodeReport> reply) {
    new OwnReport(this, outbox).send(reply);
  }

  @Override
  public ReportedLevels reportedLevels() {
    return reportedLevels;
  }

  @Override
  public void requireLevel(int level, AdminReply answer) {
    loop.execute(() -> guard.claim(view, level, answer));
  }

  @Override
  public void initiate(SetConfig config, AdminReply answer) {
    loop.execute(() -> change.initiate(config, answer));
  }

  @Override
  public void reconfigure(SetConfig config, boolean force, long maxTimeMillis, AdminReply answer) {
    loop.execute(() -> change.reconfigure(config, force, maxTimeMillis, answer));
  }

  @Override
  public void testConnection(HostPort host, long timeoutMillis, AdminReply answer) {
    outbox.hello(host, timeoutMillis, answer);
  }

  @Override
  public void syncFrom(HostPort source, AdminReply answer) {
    loop.execute(() -> data.syncFrom(source, answer));
  }

  @Override
  public void resync(ResyncSource source, AdminReply answer) {
    loop.execute(() -> data.resync(source, answer));
  }

  @Override
  public void close() {
    closed = true;
    data.close();
  }

  /** The validation rules for configurations, which depend on the start options. */
  ConfigRules configRules() {
    return new ConfigRules(setup.multipleArbiters());
  }

  /** What must be committed before the current configuration may be replaced. */
  OpTime committed() {
    return setup.progress().committed().opTime();
  }

  /** Whether a majority has installed the current configuration and committed what it must. */
  boolean canReplaceConfig(SetConfig present) {
    return change.canReplaceConfig(present, view);
  }

  static TapdbException busy() {
    return new TapdbException(
        ErrorCode.CONFIGURATION_IN_PROGRESS,
        "another change of the configuration is in progress; try again when it has ended");
  }

  static void refuse(AdminReply answer, Optional<ConfigRefusal> refusal) {
    answer.refused(Refusals.of(refusal.orElseThrow()));
  }
}
