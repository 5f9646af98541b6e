// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.backup.client.BackupDirectory;
import io.tapdb.backup.client.BackupPorts;
import io.tapdb.backup.client.BackupRun;
import io.tapdb.backup.client.OplogArchiver;
import io.tapdb.backup.client.Restoration;
import io.tapdb.backup.client.RestorePlan;
import io.tapdb.backup.client.RestoreTarget;
import io.tapdb.backup.client.SourceAddress;
import io.tapdb.backup.source.BackupManifest;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.election.config.HostPort;
import io.tapdb.engine.StoredData;
import io.tapdb.engine.store.HeapStableStore;
import io.tapdb.engine.store.MemoryTables;
import io.tapdb.oplog.MemoryDisk;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.data.RestoredMemory;
import io.tapdb.replica.peer.PeerStream;
import io.tapdb.replica.peer.Peers;
import io.tapdb.replica.peer.StreamListener;
import io.tapdb.replica.port.Connection;
import io.tapdb.replica.port.HeapStores;
import io.tapdb.replica.port.Workers;
import io.tapdb.replica.sync.HeapRollbackFiles;
import io.tapdb.sim.backup.HeapBackupDisk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** The backup tool next to a {@link TestSet}, on its time; each call takes a millisecond. */
final class BackupTool implements OplogArchiver.Listener {
  final HeapBackupDisk disk;
  final BackupDirectory directory;
  final List<BackupManifest> opened = new ArrayList<>();
  final List<BackupManifest> done = new ArrayList<>();
  final List<OpTime> lost = new ArrayList<>();
  TapdbException failure;
  BackupRun.Totals totals;
  long reachedMillis;
  int crowd;

  /** Requests that are held back until this is changed. */
  Predicate<Doc> slow = request -> false;

  /** Requests that fail. */
  Predicate<Doc> failing = request -> false;

  /** Requests to which a member answers that it is damaged. */
  BiPredicate<HostPort, Doc> damaged = (member, request) -> false;

  /** Changes requests on their way. */
  UnaryOperator<Doc> changed = request -> request;

  private record Task(long due, long number, Runnable work) {}

  private final TestSet set;
  private final Random random = new Random(1);
  private Run process = new Run();

  BackupTool(TestSet set) {
    this(set, new HeapBackupDisk());
  }

  BackupTool(TestSet set, HeapBackupDisk disk) {
    this.set = set;
    this.disk = disk;
    this.directory = new BackupDirectory(disk);
  }

  SourceAddress address(SourceAddress.Preference preference) {
    List<HostPort> seeds = set.members().stream().map(TestMember::host).toList();
    return new SourceAddress(seeds, "", preference, 30_000);
  }

  private BackupPorts ports() {
    return new BackupPorts(process, process, process, set.clock(), directory);
  }

  void start(SourceAddress.Preference preference, int keep) {
    start(address(preference).seeds(), preference, keep);
  }

  void start(TestMember source, int keep) {
    start(List.of(source.host()), SourceAddress.Preference.DIRECT, keep);
  }

  void start(List<HostPort> seeds, SourceAddress.Preference preference, int keep) {
    failure = null;
    SourceAddress address = new SourceAddress(seeds, "", preference, 30_000);
    new BackupRun(ports(), address, Doc.EMPTY, this).keeping(keep).start();
  }

  /** Takes a backup from the primary. */
  BackupManifest backup() {
    start(SourceAddress.Preference.PRIMARY, 0);
    return awaitBackup();
  }

  BackupManifest awaitBackup() {
    int before = done.size();
    until(() -> done.size() > before || failure != null);
    assertThat(failure).isNull();
    return done.getLast();
  }

  void follow(OplogArchiver.Limits limits) {
    follow(limits, SourceAddress.Preference.PRIMARY);
  }

  void follow(OplogArchiver.Limits limits, SourceAddress.Preference preference) {
    failure = null;
    new OplogArchiver(ports(), address(preference), limits, this).start();
  }

  /**
   * Lets time pass until the directory has a backup and covers the present, and returns that time.
   */
  long catchUp() {
    until(() -> !done.isEmpty());
    long now = set.clock().millis();
    until(() -> reachedMillis >= now);
    return now;
  }

  /** Cuts its power. */
  void kill() {
    process = new Run();
    disk.crash(random);
  }

  void until(BooleanSupplier condition) {
    for (int millis = 0; !condition.getAsBoolean(); millis++) {
      assertThat(millis).as("time to wait; failure: %s", failure).isLessThan(120_000);
      advance(1);
    }
  }

  void advance(long millis) {
    for (long i = 0; i < millis; i++) {
      set.advance(1);
      process.work();
    }
  }

  /** The values of {@code _id} in {@code test.c} after a restore. */
  List<Integer> restore(RestorePlan plan) throws IOException {
    return restore(plan, Restoration.Listener.NONE);
  }

  List<Integer> restore(RestorePlan plan, Restoration.Listener listener) throws IOException {
    HeapStableStore base = new HeapStableStore();
    HeapStores stores = new HeapStores(base, new HeapStableStore(), new HeapRollbackFiles());
    MemoryDisk oplog = new MemoryDisk();
    RestoreTarget target = new RestoreTarget(stores, oplog, 64 << 20, set.clock(), random, false);
    assertThat(new Restoration(plan, target, listener).run().upTo()).isEqualTo(plan.upTo());
    List<Integer> ids = new ArrayList<>();
    MemoryTables memory = new MemoryTables(Long.MAX_VALUE);
    RestoredMemory.load(memory, base.flushed(), oplog, true);
    StoredData.documents(
        memory.with(base), new Namespace("test", "c"), each -> ids.add(each.get("_id").int32()));
    return ids;
  }

  @Override
  public void crowded(int files) {
    crowd = files;
  }

  @Override
  public void opened(BackupManifest backup) {
    opened.add(backup);
  }

  @Override
  public void done(BackupManifest backup, BackupRun.Totals all) {
    done.add(backup);
    totals = all;
  }

  @Override
  public void reached(OpTime entry, long millis) {
    reachedMillis = millis;
  }

  @Override
  public void lost(OpTime after) {
    lost.add(after);
  }

  @Override
  public void failed(TapdbException why) {
    failure = why;
  }

  /** The thread and the network of one run of the tool. */
  private final class Run implements Workers, Peers {
    private final PriorityQueue<Task> tasks =
        new PriorityQueue<>(Comparator.comparingLong(Task::due).thenComparingLong(Task::number));
    private long now;
    private long number;

    void work() {
      now++;
      while (!tasks.isEmpty() && tasks.element().due() <= now) {
        tasks.remove().work().run();
      }
    }

    @Override
    public void execute(Runnable task) {
      schedule(0, task);
    }

    @Override
    public boolean tryExecute(Runnable task) {
      execute(task);
      return true;
    }

    @Override
    public void schedule(long afterMillis, Runnable task) {
      tasks.add(new Task(now + afterMillis, number++, task));
    }

    @Override
    public boolean stop() {
      return true;
    }

    @Override
    public void call(HostPort to, Doc command, long timeoutMillis, ReplyListener listener) {
      schedule(1, () -> send(to, command, listener));
    }

    private void send(HostPort to, Doc command, ReplyListener listener) {
      TestMember member =
          set.members().stream().filter(each -> each.host().equals(to)).findFirst().orElseThrow();
      if (!member.isAlive() || failing.test(command)) {
        listener.failed("connection refused");
      } else if (damaged.test(to, command)) {
        listener.replied(Json.parse("{ok: 0, code: 301, errmsg: 'the file 7 is damaged'}"));
      } else if (slow.test(command)) {
        call(to, command, 0, listener);
      } else {
        Connection client = new Connection(1, "tool:1");
        member
            .node()
            .dispatcher()
            .dispatch(client, "admin", changed.apply(command).toByteArray(), listener::replied);
      }
    }

    @Override
    public PeerStream open(HostPort to, Doc opening, StreamListener listener) {
      throw new AssertionError("a backup opens no stream");
    }

    @Override
    public void probe(HostPort to, long timeoutMillis, Consumer<Probe> result) {
      throw new AssertionError("a backup probes nothing");
    }

    @Override
    public void onLost(Consumer<HostPort> listener) {
      throw new AssertionError("a backup watches no connection");
    }

    @Override
    public void retain(Set<HostPort> members) {
      throw new AssertionError("a backup keeps no connection");
    }
  }
}
