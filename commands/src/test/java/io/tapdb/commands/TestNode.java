// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.commands.dispatch.CommandTable;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.document.sort.HeapSpill;
import io.tapdb.election.message.Position;
import io.tapdb.engine.Engine;
import io.tapdb.engine.store.HeapStableStore;
import io.tapdb.links.feed.Feeds;
import io.tapdb.oplog.MemoryDisk;
import io.tapdb.oplog.OpTime;
import io.tapdb.oplog.OplogSettings;
import io.tapdb.replica.ManualClock;
import io.tapdb.replica.RealThreads;
import io.tapdb.replica.ScriptedMembership;
import io.tapdb.replica.SteppedThreads;
import io.tapdb.replica.TestProcess;
import io.tapdb.replica.changestream.OplogTail;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.member.Membership;
import io.tapdb.replica.node.NodeContext;
import io.tapdb.replica.peer.OtherSets;
import io.tapdb.replica.peer.Peers;
import io.tapdb.replica.port.AccessSettings;
import io.tapdb.replica.port.Connection;
import io.tapdb.replica.port.HeapStores;
import io.tapdb.replica.port.Limits;
import io.tapdb.replica.port.NodeClock;
import io.tapdb.replica.port.NodePorts;
import io.tapdb.replica.port.NodeSettings;
import io.tapdb.replica.sync.HeapRollbackFiles;
import io.tapdb.script.QuickJs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A real node with in-memory disks, in the process of the test: run commands on it, stop it, cut
 * its power, and restart it with what its disks have kept.
 *
 * <p>By default everything runs on the test's thread, step by step, with a clock that stands still;
 * a threaded node has real threads.
 */
public final class TestNode implements AutoCloseable {
  private static final int INTERNAL_ERROR = 7310001;

  private final MemoryDisk disk = new MemoryDisk();
  private HeapStableStore base = new HeapStableStore();
  private final HeapStableStore localBase = new HeapStableStore();
  private final ManualClock clock = new ManualClock();
  private final TestProcess process;
  private final List<Throwable> faults = new CopyOnWriteArrayList<>();
  private int expectedInternalErrors;
  private final Connection connection = new Connection(1, "127.0.0.1:50000");
  private final Setup setup;
  private final Random random;
  private SteppedThreads stepped;
  private RealThreads real;
  private ReplicaNode node;

  /** The options of a node under test. */
  public static final class Setup {
    private final Map<String, String> parameters = new HashMap<>();
    private final TestProcess process = new TestProcess();
    private Limits limits = Limits.ofHeap(256L << 20);
    private OplogSettings oplog = new OplogSettings(8 << 20, 256 * 1024, 1 << 20, 0);
    private double retentionHours;
    private long heapBytes = 64L << 20;
    private int threads;
    private boolean volatileStore;
    private Membership membership;
    private AccessSettings access = AccessSettings.OFF;
    private OtherSets otherSets = OtherSets.NONE;

    public Setup otherSets(OtherSets others) {
      otherSets = others;
      return this;
    }

    public Setup access(AccessSettings settings) {
      access = settings;
      return this;
    }

    /** A node with the given membership; its data are controlled by the test. */
    public Setup membership(Membership part) {
      membership = part;
      return this;
    }

    public Setup parameter(String name, String value) {
      parameters.put(name, value);
      return this;
    }

    /** Keeps an audit log of the events that match. */
    public Setup audit(String filter) {
      process.audit(Json.parse(filter));
      return this;
    }

    /** Says that other machines can reach the node. */
    public Setup reachable() {
      process.listenOn("0.0.0.0");
      return this;
    }

    public Setup testCommands() {
      return parameter("enableTestCommands", "1");
    }

    public Setup limits(Limits other) {
      limits = other;
      return this;
    }

    public Setup heapBytes(long bytes) {
      heapBytes = bytes;
      return this;
    }

    /** Allows oplog entries of any size. */
    public Setup largeLog() {
      oplog = new OplogSettings(256L << 20, 40 << 20, 32 << 20, 0);
      return this;
    }

    public Setup oplog(OplogSettings settings) {
      oplog = settings;
      return this;
    }

    /** Sets the minimum retention of oplog entries. */
    public Setup retentionHours(double hours) {
      retentionHours = hours;
      return this;
    }

    /** Uses real threads and the clock of the machine. */
    public Setup threads(int workers) {
      threads = workers;
      return this;
    }

    /** Uses a store that is empty at every start. */
    public Setup volatileStore() {
      volatileStore = true;
      return this;
    }

    public TestNode start() {
      TestNode started = new TestNode(this);
      started.open();
      return started;
    }
  }

  private TestNode(Setup setup) {
    this.setup = setup;
    this.process = setup.process;
    this.random = new Random(42);
  }

  /** A node with default options. */
  public static TestNode start() {
    return new Setup().start();
  }

  public static Setup with() {
    return new Setup();
  }

  private void open() {
    if (setup.volatileStore) {
      base = new HeapStableStore();
    }
    stepped = new SteppedThreads(clock);
    real = setup.threads == 0 ? null : new RealThreads(setup.threads, faults::add);
    NodePorts ports =
        new NodePorts(
            disk,
            new HeapStores(base, localBase, new HeapRollbackFiles()),
            HeapSpill::new,
            new QuickJs(),
            real == null ? clock : machineClock(),
            random,
            real == null ? stepped : real,
            real == null ? stepped : real,
            Peers.NONE,
            setup.otherSets,
            process,
            process,
            faults::add);
    try {
      NodeSettings settings =
          new NodeSettings(
              "",
              setup.heapBytes,
              setup.oplog,
              setup.retentionHours,
              setup.volatileStore,
              setup.limits,
              setup.parameters,
              setup.access);
      node =
          setup.membership == null
              ? ReplicaNode.open(settings, ports)
              : ReplicaNode.open(settings, ports, setup.membership);
      if (setup.membership != null && setup.membership.isInSet()) {
        // there is no member that would make the engine accept writes
        node.context().engine().role().lead(0);
      }
    } catch (IOException refused) {
      throw new UncheckedIOException(refused);
    }
  }

  private static NodeClock machineClock() {
    return new NodeClock() {
      @Override
      public long millis() {
        return System.currentTimeMillis();
      }

      @Override
      public long nanos() {
        return System.nanoTime();
      }
    };
  }

  /** Has every entry count as committed when it is durable, as on a primary without others. */
  public void commitsAlone(ScriptedMembership set) {
    node.context()
        .data()
        .onDurable(
            durable -> {
              Position position = new Position(durable, clock.millis());
              set.progress().applied(position);
              set.progress().durable(position);
            });
  }

  /** Lets a member flush everything that is durable. */
  public void allowFlush() {
    node.context().data().advanceStable(node.durable());
  }

  /** Closes and reopens the data, as for a rollback. */
  public void reopenData() {
    reopen(log -> {});
  }

  /** Rolls back what follows that entry, and accepts writes again. */
  public void rollBackTo(OpTime common) {
    stopLeading();
    reopen(log -> log.truncateAfter(common));
    node.context().engine().role().lead(0);
  }

  private void reopen(NodeData.Change change) {
    boolean[] done = new boolean[1];
    node.context()
        .data()
        .reopen(
            () -> {
              node.context().operations().killAll(ErrorCode.INTERRUPTED_DUE_TO_REPL_STATE_CHANGE);
              node.context().cursors().closeAll();
            },
            change,
            () -> done[0] = true);
    while (!done[0]) {
      stepped.advance(10);
    }
  }

  /** Makes the engine refuse writes, as on a secondary. */
  public void stopLeading() {
    node.context().engine().role().follow(last -> {});
  }

  public ManualClock clock() {
    return clock;
  }

  public SteppedThreads threads() {
    return stepped;
  }

  public MemoryDisk disk() {
    return disk;
  }

  public HeapStableStore base() {
    return base;
  }

  public TestProcess process() {
    return process;
  }

  public Connection connection() {
    return connection;
  }

  /** The fault that the node reported; empty if there was none. */
  public List<Throwable> faults() {
    return faults;
  }

  public ReplicaNode node() {
    return node;
  }

  /** The newest stable entries of its oplog. */
  public OplogTail tail() {
    return node.context().watching().tail();
  }

  public Feeds feeds() {
    return node.feeds();
  }

  /** The memory that its open cursors hold. */
  public long cursorBytes() {
    return node.context().cursors().heldBytes();
  }

  /** The engine that is open now. */
  public Engine engine() {
    return node.context().engine();
  }

  public CommandTable commands() {
    return node.commands();
  }

  /** Submits a request and runs nothing but what happens immediately. */
  public Pending begin(Connection from, String database, byte[] command) {
    Pending pending = new Pending();
    pending.operation(node.dispatcher().dispatch(from, database, command, pending));
    return pending;
  }

  public Pending begin(String database, Doc command) {
    return begin(connection, database, command.toByteArray());
  }

  public Pending begin(String database, String json) {
    return begin(database, Json.parse(json));
  }

  /** Runs a command and returns its reply. */
  public Doc run(String database, Doc command) {
    Pending pending = begin(database, command);
    if (real != null) {
      return pending.await();
    }
    stepped.settle();
    return pending.reply();
  }

  public Doc run(String database, String json) {
    return run(database, Json.parse(json));
  }

  /** Runs a command on database {@code test}, which must succeed. */
  public Doc ok(String json) {
    return ok("test", json);
  }

  public Doc ok(String database, String json) {
    Doc reply = run(database, json);
    assertThat(reply.get("ok").float64()).as("%s: %s", json, reply).isEqualTo(1.0);
    assertThat(reply.has("writeErrors")).as("%s: %s", json, reply).isFalse();
    return reply;
  }

  /** Runs a command on database {@code test}, which must fail, and returns the message. */
  public String fails(int code, String json) {
    return fails("test", code, json);
  }

  public String fails(String database, int code, String json) {
    Doc reply = run(database, json);
    assertThat(reply.get("ok").float64()).as("%s: %s", json, reply).isEqualTo(0.0);
    assertThat(reply.get("code").int32()).as("%s: %s", json, reply).isEqualTo(code);
    assertThat(reply.get("codeName").isString()).isTrue();
    return reply.get("errmsg").string();
  }

  /** Inserts documents {@code {_id: first}} to {@code {_id: last}} with some more fields. */
  public void fill(String collection, int first, int last, String fields) {
    for (int from = first; from <= last; from += 1000) {
      DocWriter command = new DocWriter().put("insert", collection).openArray("documents");
      for (int id = from; id <= Math.min(last, from + 999); id++) {
        String document = "{_id: " + id + (fields.isEmpty() ? "" : ", " + fields) + "}";
        command.add(Json.parse(document.replace("#", Integer.toString(id))));
      }
      Doc reply = run("test", command.close().build());
      assertThat(reply.get("ok").float64()).as("%s", reply).isEqualTo(1.0);
      assertThat(reply.has("writeErrors")).as("%s", reply).isFalse();
    }
  }

  /** All documents of a find, in as many batches as necessary. */
  public List<Doc> find(String json) {
    return drain("test", ok("test", json));
  }

  /** All documents of a cursor, given the first reply. */
  public List<Doc> drain(String database, Doc firstReply) {
    List<Doc> all = new ArrayList<>();
    Doc cursor = firstReply.get("cursor").doc();
    String batch = "firstBatch";
    while (true) {
      FieldCursor each = cursor.get(batch).doc().fields();
      while (each.next()) {
        all.add(each.value().doc());
      }
      long id = cursor.get("id").int64();
      if (id == 0) {
        return all;
      }
      String namespace = cursor.get("ns").string();
      Doc more =
          new DocWriter()
              .put("getMore", id)
              .put("collection", namespace.substring(namespace.indexOf('.') + 1))
              .build();
      Doc reply = run(database, more);
      assertThat(reply.get("ok").float64()).as("%s", reply).isEqualTo(1.0);
      cursor = reply.get("cursor").doc();
      batch = "nextBatch";
    }
  }

  /** The value at a dotted path of a reply. */
  public static Value at(Doc reply, String path) {
    Value value = Value.of(reply);
    for (String part : path.split("\\.", -1)) {
      value = value.doc().get(part);
      if (value.isMissing()) {
        return value;
      }
    }
    return value;
  }

  /** The text of the value at a dotted path of a reply, as relaxed JSON. */
  public static String show(Doc reply, String path) {
    return at(reply, path).toString();
  }

  /** Checks every index of a collection against its documents. */
  public void checkValid(String collection) {
    Doc report = ok("{validate: '" + collection + "', full: true}");
    assertThat(report.get("valid").bool()).as("%s", report).isTrue();
  }

  /** Stops the node cleanly and restarts it. */
  public void restart() {
    stop();
    open();
  }

  /** Stops the node, deletes the files of its store, and restarts it. */
  public void restartWithoutBase() {
    stop();
    base = new HeapStableStore();
    open();
  }

  /** Cuts the power, which loses everything that was not synced to disk, and restarts the node. */
  public void crash() {
    node = null;
    disk.crashLosingAll();
    open();
  }

  private void stop() {
    try {
      node.close();
      if (faults.isEmpty()) {
        node.operations().checkMemoryReleased();
        node.data().engine().checkNoLeaks();
      }
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    } finally {
      node = null;
    }
  }

  public NodeContext context() {
    return node.context();
  }

  /** Says that the test has provoked a bug, which otherwise fails it when the node is closed. */
  public void expectInternalError() {
    expectedInternalErrors++;
  }

  private boolean hasStraySnapshot() {
    if (stepped == null || !context().operations().all().isEmpty()) {
      return false;
    }
    context().cursors().closeAll();
    stopLeading();
    return !engine().isUnused();
  }

  /** Stops the node; it must not have reported a fault, and its collections must be valid. */
  @Override
  public void close() {
    if (node != null) {
      List<String> damage = node.data().validateAll();
      boolean leaks = hasStraySnapshot();
      stop();
      assertThat(damage).as("damage").isEmpty();
      assertThat(leaks).as("a snapshot that would keep a rollback waiting").isFalse();
    }
    assertThat(faults).isEmpty();
    assertThat(process.events())
        .filteredOn(event -> event.id() == INTERNAL_ERROR)
        .as("internal errors")
        .hasSize(expectedInternalErrors);
  }
}
