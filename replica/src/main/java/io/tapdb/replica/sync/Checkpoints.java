// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.searchindex.SearchCheckpoint;
import io.tapdb.engine.searchindex.SearchFileName;
import io.tapdb.engine.store.Checkpoint;
import io.tapdb.invariant.io.LargeBuffers;
import io.tapdb.oplog.OpTime;
import io.tapdb.oplog.Oplog;
import io.tapdb.oplog.OplogDamagedException;
import io.tapdb.oplog.OplogHold;
import io.tapdb.oplog.UnreadableFileException;
import io.tapdb.replica.data.Damage;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.periodic.PeriodicTask;
import io.tapdb.replica.port.NodeClock;
import io.tapdb.replica.port.NodeLog;
import io.tapdb.replica.port.Workers;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * The checkpoints of this member's stable store that other members copy at present. Each keeps the
 * oplog from its entry on, so that the recipient can replicate from there afterwards. A checkpoint
 * that is not used for ten minutes is released. Thread-safe.
 */
public final class Checkpoints {
  private static final int LOG_OPENED = 7310320;
  private static final int LOG_CLOSED = 7310321;
  private static final int LOG_LEFT = 7310322;
  private static final int MAX_OPEN = 4;
  private static final long IDLE_NANOS = 600_000_000_000L;
  private static final long SWEEP_MILLIS = 60_000;

  private final NodeData data;
  private final NodeClock clock;
  private final RandomGenerator random;
  private final PeriodicTask sweeps;
  private final NodeLog journal;
  private final TooOldMembers old;
  private final SourceDamage damage;
  private final Map<Long, Held> open = new TreeMap<>();

  private static final class Held {
    final Checkpoint files;

    /** Null until the recipient asks for them. */
    SearchCheckpoint search;

    Oplog log;
    OplogHold hold;
    long usedNanos;

    Held(Checkpoint files) {
      this.files = files;
    }
  }

  public Checkpoints(
      NodeData data, NodeClock clock, RandomGenerator random, Workers workers, NodeLog journal) {
    this.data = data;
    this.clock = clock;
    this.random = random;
    this.sweeps =
        PeriodicTask.every(
            workers, () -> size() == 0 ? PeriodicTask.NEVER : SWEEP_MILLIS, this::sweep);
    this.journal = journal;
    this.damage = new SourceDamage(data);
    this.old = new TooOldMembers(data.levels(), journal);
  }

  /** Restores the checkpoints that were open when the previous process ended. */
  public void restore() throws IOException {
    for (Checkpoint each : data.engine().leftoverCheckpoints()) {
      // those of backups have negative ids
      if (each.id() >= 0 && canContinue(each)) {
        register(each);
        report(
            LOG_OPENED,
            "Kept a checkpoint for another member's initial sync",
            each.id(),
            each.at());
      } else {
        each.close();
      }
    }
  }

  private boolean canContinue(Checkpoint left) throws IOException {
    try {
      return data.oplog().has(left.at());
    } catch (OplogDamagedException | UnreadableFileException damaged) {
      data.damage().met(damaged, Damage.Notice.START);
      return false;
    }
  }

  /**
   * Creates a checkpoint, or finds an existing one.
   *
   * @param asker the address of the recipient
   * @param again the id of its previous checkpoint, 0 for none
   * @return the fields of the reply
   */
  public DocWriter open(String asker, List<String> formats, long again) throws IOException {
    int knows = CheckpointRequests.knows(formats);
    if (old.isTooOld(knows)) {
      // an error code after which it retries: the reason shows in its log, and it continues once
      // upgraded
      throw new TapdbException(ErrorCode.NOT_YET_INITIALIZED, old.refuse(asker, knows));
    }
    damage.verifyKnown();
    try {
      if (data.damageState().isLost()
          && !(data.damageState().isReadable()
              && formats.contains(CheckpointRequests.ONLY_FILES))) {
        throw new TapdbException(ErrorCode.DATA_CORRUPTION_DETECTED, "its files cannot be opened");
      }
      return CheckpointRequests.withLevel(find(formats, again), data.levels().data());
    } catch (IOException failed) {
      throw damage.errorFor(failed, "the checkpoint cannot be read");
    }
  }

  private DocWriter find(List<String> formats, long again) throws IOException {
    Oplog log = data.oplog();
    Checkpoint before = find(again);
    if (before != null && formats.contains(before.format()) && log.has(before.at())) {
      return describe(before, entry(log, before.at()));
    }
    return open(formats, log);
  }

  private DocWriter open(List<String> formats, Oplog log) throws IOException {
    // hold the oplog before the checkpoint is created, so that its entry cannot be dropped
    // meanwhile
    try (OplogHold before = log.space().hold(data.engine().flushed())) {
      if (before.from().equals(OpTime.NULL)) {
        return nothingYet(log, formats.contains(CheckpointRequests.ONLY_FILES));
      }
      long id = random.nextLong() & Long.MAX_VALUE;
      Checkpoint files = damage.checkpoint(Damage.Kind.STORE, id, formats);
      try {
        byte[] entry = data.damageState().isLost() ? new byte[0] : entry(log, files.at());
        register(files);
        report(LOG_OPENED, "Another member began an initial sync from this one", id, files.at());
        var unused = data.engine().search().commitSoon();
        return describe(files, entry);
      } catch (IOException | TapdbException failed) {
        files.close();
        throw failed;
      }
    }
  }

  private synchronized void register(Checkpoint files) {
    if (open.size() >= MAX_OPEN) {
      throw new TapdbException(
          ErrorCode.RESOURCE_EXHAUSTED,
          MAX_OPEN + " members are already copying from this one; try another one, or later");
    }
    open.put(files.id(), new Held(files));
    touch(files.id());
    sweeps.start();
  }

  private synchronized Checkpoint find(long id) {
    return open.containsKey(id) ? touch(id) : null;
  }

  /** An oplog that begins with the first write is sufficient to rebuild everything. */
  private DocWriter nothingYet(Oplog log, boolean onlyFiles) throws IOException {
    if (!onlyFiles && log.hasFullHistory() && !log.isEmpty()) {
      return CheckpointRequests.nothing(log.last());
    }
    if (log.hasFullHistory() && !log.isEmpty() && isInitiation(log)) {
      // nothing may be committed before the recipient is back, but every history begins with this
      data.engine().maintenance().flushEmptyAt(log.first());
    }
    // flush what is committed by now, so that the next request finds it
    data.engine().maintenance().seal();
    data.wakeFlusher();
    throw new TapdbException(
        ErrorCode.NOT_YET_INITIALIZED,
        "there are no data on disk yet that could be copied; try again");
  }

  private static boolean isInitiation(Oplog log) throws IOException {
    return log.first().term() == 0
        && new Doc(entry(log, log.first())).get("op").sameBytes(Value.of("n"));
  }

  private static byte[] entry(Oplog log, OpTime at) throws IOException {
    byte[] entry = log.entry(at);
    if (entry == null) {
      throw new IOException("the oplog does not contain the entry " + at + " any longer");
    }
    return entry;
  }

  private DocWriter describe(Checkpoint files, byte[] entry) {
    List<ChunkQueue.File> all = new ArrayList<>();
    files.files().forEach(each -> all.add(new ChunkQueue.File(each.name(), each.length())));
    boolean searches = !data.engine().search().areNone();
    return new CheckpointRequests.Opened(
            files.id(), files.format(), files.at(), entry, all, searches)
        .fields();
  }

  /** Adds the search indexes to a checkpoint, as they are now; returns the fields of the reply. */
  public DocWriter searchFiles(long id) {
    SearchCheckpoint made = data.search().checkpoint(data.engine(), id);
    SearchCheckpoint held = null;
    try {
      held = attach(id, made);
      return describe(held, new byte[0]);
    } finally {
      if (!made.equals(held)) {
        made.close();
      }
    }
  }

  /** A repeated request gets the files of the first. */
  private synchronized SearchCheckpoint attach(long id, SearchCheckpoint made) {
    touch(id);
    Held held = open.get(id);
    held.search = held.search == null ? made : held.search;
    return held.search;
  }

  /** The part of a checkpoint that has a file. Search files do not outlast a restart. */
  private synchronized Checkpoint having(long id, String file) {
    Checkpoint store = touch(id);
    Checkpoint part = SearchFileName.parse(file).isPresent() ? open.get(id).search : store;
    if (part == null) {
      throw new TapdbException(
          ErrorCode.CURSOR_NOT_FOUND, "checkpoint " + id + " has no search files");
    }
    return part;
  }

  /** An entry of the oplog, with which another member begins its own again. */
  public byte[] entry(OpTime at) throws IOException {
    return entry(data.oplog(), at);
  }

  /** Reads a chunk of a file. */
  public byte[] read(long id, CheckpointRequests.Part part) throws IOException {
    Checkpoint files = having(id, part.file());
    byte[] content = LargeBuffers.allocate(part.bytes());
    int read = read(files, part.file(), part.offset(), content, content.length);
    return read == content.length ? content : LargeBuffers.copyOf(content, read);
  }

  /** The checksum of a chunk of a file. */
  public byte[] digest(long id, CheckpointRequests.Part part) throws IOException {
    Checkpoint files = touch(id);
    return ChunkDigest.of(
        part, (offset, into, bytes) -> read(files, part.file(), offset, into, bytes));
  }

  private int read(Checkpoint files, String file, long offset, byte[] into, int bytes)
      throws IOException {
    try {
      return files.read(file, offset, into, 0, bytes);
    } catch (IOException unreadable) {
      verify(file);
      throw unreadable;
    }
  }

  /**
   * Verifies a file of the stable store that has reached a recipient damaged.
   *
   * @throws TapdbException if it is damaged here too
   */
  public void verify(String file) throws IOException {
    damage.verify(file);
  }

  /** Keeps a checkpoint from expiring. */
  public void keep(long id) {
    touch(id);
  }

  private synchronized Checkpoint touch(long id) {
    Held held = open.get(id);
    if (held == null) {
      throw new TapdbException(ErrorCode.CURSOR_NOT_FOUND, "there is no checkpoint " + id);
    }
    held.usedNanos = clock.nanos();
    if (held.log != data.oplog()) {
      // the data were reopened, and with them the oplog
      held.log = data.oplog();
      held.hold = held.log.space().hold(held.files.at());
    }
    return held.files;
  }

  /** Releases a checkpoint; no error if it does not exist any more. */
  public void close(long id) {
    Held held;
    synchronized (this) {
      held = open.remove(id);
    }
    if (held != null) {
      release(id, held);
    }
  }

  private void release(long id, Held held) {
    held.hold.close();
    if (held.search != null) {
      held.search.close();
    }
    try {
      held.files.close();
    } catch (IOException refused) {
      // files that remain are deleted at the next start
      report(LOG_LEFT, "The files of a checkpoint could not be removed", id, held.files.at());
      return;
    }
    report(
        LOG_CLOSED,
        "Released the checkpoint for another member's initial sync",
        id,
        held.files.at());
  }

  private void sweep() {
    Map<Long, Held> idle = new TreeMap<>();
    synchronized (this) {
      long now = clock.nanos();
      for (Iterator<Map.Entry<Long, Held>> each = open.entrySet().iterator(); each.hasNext(); ) {
        Map.Entry<Long, Held> found = each.next();
        if (now - found.getValue().usedNanos > IDLE_NANOS) {
          idle.put(found.getKey(), found.getValue());
          each.remove();
        }
      }
    }
    idle.forEach(this::release);
  }

  /** Releases all checkpoints, because the node closes. */
  public void closeAll() {
    List<Long> ids;
    synchronized (this) {
      ids = List.copyOf(open.keySet());
    }
    ids.forEach(this::close);
  }

  /** The number of open checkpoints. */
  public synchronized int size() {
    return open.size();
  }

  private void report(int id, String message, long checkpoint, OpTime at) {
    journal.info(
        NodeLog.Component.INITSYNC,
        id,
        message,
        new DocWriter().put("checkpoint", checkpoint).put("optime", at.toString()));
  }
}
