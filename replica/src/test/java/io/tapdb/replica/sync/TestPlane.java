// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.document.Namespace;
import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.document.script.ScriptEngine;
import io.tapdb.document.sort.HeapSpill;
import io.tapdb.election.config.ConfigVersion;
import io.tapdb.election.config.HostPort;
import io.tapdb.election.core.Event;
import io.tapdb.election.message.LogPositions;
import io.tapdb.election.message.MemberState;
import io.tapdb.election.view.CoreView;
import io.tapdb.election.view.ElectionMetrics;
import io.tapdb.election.view.MemberView;
import io.tapdb.engine.Writes;
import io.tapdb.engine.request.InsertResult;
import io.tapdb.engine.store.HeapStableStore;
import io.tapdb.engine.write.WriteListener;
import io.tapdb.oplog.MemoryDisk;
import io.tapdb.oplog.OpTime;
import io.tapdb.oplog.OplogCursor;
import io.tapdb.oplog.OplogSettings;
import io.tapdb.replica.SteppedThreads;
import io.tapdb.replica.TestProcess;
import io.tapdb.replica.data.MemberFiles;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.fitness.Repair;
import io.tapdb.replica.parameter.FailPoints;
import io.tapdb.replica.parameter.Parameters;
import io.tapdb.replica.peer.OtherSets;
import io.tapdb.replica.peer.PeerStream;
import io.tapdb.replica.peer.StreamListener;
import io.tapdb.replica.port.AccessSettings;
import io.tapdb.replica.port.HeapStores;
import io.tapdb.replica.port.Limits;
import io.tapdb.replica.port.NodeMemory;
import io.tapdb.replica.port.NodePorts;
import io.tapdb.replica.port.NodeSettings;
import io.tapdb.replica.port.ReplySink;
import io.tapdb.replica.port.SetView;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.bson.types.ObjectId;

/** One data plane of a {@link PlaneScene} with real data behind it. */
final class TestPlane implements DataEvents, DirectPeers.Party {
  final PlaneScene scene;
  final int id;
  final List<Event> events = new ArrayList<>();
  final List<Throwable> faults = new ArrayList<>();
  final TestProcess process = new TestProcess();
  final MemoryDisk disk = new MemoryDisk();
  final HeapStableStore base = new HeapStableStore();
  private final HeapStableStore localBase = new HeapStableStore();
  final OplogSettings oplog = new OplogSettings(8 << 20, 256 * 1024, 1 << 20, 0);
  SteppedThreads threads;
  NodeData data;
  Progress progress;
  Replication plane;
  private boolean up;
  private boolean deaf;
  boolean mustCopy;

  TestPlane(PlaneScene scene, int id) {
    this.scene = scene;
    this.id = id;
  }

  void open() {
    threads = new SteppedThreads(scene.clock);
    NodePorts ports =
        new NodePorts(
            disk,
            new HeapStores(base, localBase, new HeapRollbackFiles()),
            HeapSpill::new,
            ScriptEngine.NONE,
            scene.clock,
            new Random(id),
            threads,
            threads,
            scene.peers.of(this),
            OtherSets.NONE,
            process,
            process,
            faults::add);
    NodeSettings settings =
        new NodeSettings(
            PlaneScene.SET,
            64L << 20,
            oplog,
            0,
            false,
            Limits.ofHeap(256L << 20),
            Map.of(),
            AccessSettings.OFF);
    try {
      data =
          NodeData.open(
              ports,
              settings,
              new MemberFiles(disk),
              NodeMemory.of(settings.limits().memory()),
              engine -> {});
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
    progress = new Progress();
    plane =
        Replication.start(
            new DataPlaneSetup(
                ports,
                data,
                new Parameters(),
                new FailPoints(new Random(id)),
                PlaneScene.SET,
                progress,
                this,
                () -> 1,
                () -> mustCopy,
                (source, done) -> done.accept(SyncRepair.Outcome.TRY_ANOTHER),
                new NoCopy()));
    up = true;
    plane.updateView(view());
  }

  /** What it does not forget. */
  MemberFiles files() {
    return new MemberFiles(disk);
  }

  @Override
  public HostPort address() {
    return PlaneScene.host(id);
  }

  @Override
  public SteppedThreads threads() {
    return threads;
  }

  @Override
  public boolean isUp() {
    return up;
  }

  @Override
  public void dispatch(Doc command, ReplySink sink) {
    sink.closeConnection();
  }

  @Override
  public StreamListener accept(Doc opening, PeerStream stream) {
    return plane.opened(opening, stream);
  }

  boolean isDeaf() {
    return deaf;
  }

  /** Keeps it from hearing of the others. */
  void deaf(boolean isDeaf) {
    deaf = isDeaf;
  }

  /** The process dies with all that was not forced. */
  void kill() {
    up = false;
    disk.crashLosingAll();
    scene.peers.breakStreams(this, "the other side died");
  }

  SetView view() {
    List<MemberView> members = new ArrayList<>();
    scene.config.members().forEach(member -> members.add(view(scene.plane(member.id()))));
    CoreView.Role role =
        new CoreView.Role(
            scene.primaryId == id ? MemberState.PRIMARY : MemberState.SECONDARY,
            scene.term,
            scene.primaryId,
            scene.primaryId,
            CoreView.LeaderPhase.NONE,
            0,
            0,
            0,
            false);
    CoreView core =
        new CoreView(
            Optional.of(scene.config),
            id,
            role,
            members,
            new ElectionMetrics(Map.of(), Optional.empty(), Optional.empty()));
    return new SetView(core, new ObjectId(0, id), 0, scene.clock.nanos());
  }

  private MemberView view(TestPlane other) {
    boolean lives = other.up;
    MemberView.Contact contact =
        new MemberView.Contact(lives ? 0 : MemberView.NEVER, 0, 0, 0, 2, "");
    return new MemberView(
        other.id,
        other == this,
        !lives
            ? MemberState.DOWN
            : scene.primaryId == other.id ? MemberState.PRIMARY : MemberState.SECONDARY,
        lives ? other.progress.own() : LogPositions.NONE,
        contact,
        ConfigVersion.NONE,
        "",
        0);
  }

  @Override
  public void report(Event event) {
    events.add(event);
  }

  @Override
  public void reportLatest(Supplier<List<Event>> moved) {
    threads.schedule(5, () -> events.addAll(moved.get()));
  }

  <E extends Event> List<E> reported(Class<E> kind) {
    return events.stream().filter(kind::isInstance).map(kind::cast).toList();
  }

  /** Adds documents; gives how that ended, empty as long as it has not. */
  List<Object> insert(String collection, String... documents) {
    List<Object> ends = new ArrayList<>();
    List<Doc> parsed = new ArrayList<>();
    for (String document : documents) {
      parsed.add(Json.parse(document));
    }
    data.engine()
        .writes()
        .insert(
            Namespace.parse("test." + collection),
            parsed,
            true,
            new Writes.Call(Operation.UNSTOPPABLE, false),
            new WriteListener<InsertResult>() {
              @Override
              public void committed(InsertResult answer, OpTime at) {
                ends.add(at);
              }

              @Override
              public void failed(RuntimeException failure) {
                ends.add(failure);
              }
            });
    return ends;
  }

  /** All entries of its log. */
  List<String> log() {
    List<String> entries = new ArrayList<>();
    try {
      data.oplog().commit();
      OplogCursor cursor = data.oplog().after(OpTime.NULL);
      while (cursor.next()) {
        entries.add(cursor.opTime() + " " + new Doc(cursor.entry()));
      }
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
    return entries;
  }

  OpTime last() {
    return data.oplog().last();
  }

  OpTime applied() {
    return data.engine().published();
  }

  private static final class NoCopy implements Recopying {
    @Override
    public void begin(HostPort source, Consumer<Outcome> done) {
      throw new IllegalStateException("nothing is ever copied here");
    }

    @Override
    public void heal(Repair repair, Consumer<Outcome> done) {
      begin(repair.source().host(), done);
    }

    @Override
    public void interrupt(String why) {
      throw new IllegalStateException("nothing is ever copied here");
    }

    @Override
    public void dropUnfinished() {
      throw new IllegalStateException("nothing is ever copied here");
    }

    @Override
    public void discard(Consumer<Outcome> done) {
      throw new IllegalStateException("nothing is ever damaged here");
    }
  }
}
