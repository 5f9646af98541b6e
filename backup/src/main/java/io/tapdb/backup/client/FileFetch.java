// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backup.client;

import io.tapdb.backup.source.BackupManifest;
import io.tapdb.backup.source.BackupRequests;
import io.tapdb.backup.source.LogBatch;
import io.tapdb.backup.source.StoredFile;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.election.config.HostPort;
import io.tapdb.engine.store.DamagedFileException;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.port.NodeClock;
import io.tapdb.replica.sync.FileChecks;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * Brings the files of one open backup into the directory: first the oplog, which the source may
 * drop, then the files of its stores, except for those that the directory has. Each file, fetched
 * or found, is verified meanwhile. Confined to the loop.
 */
final class FileFetch implements Closeable {
  private static final int CHUNK_BYTES = 4 << 20;

  /** Many table files are a little longer than a chunk; their ends need no request of their own. */
  private static final int LAST_CHUNK_BYTES = CHUNK_BYTES + CHUNK_BYTES / 4;

  private static final int BUFFER_BYTES = 64 << 10;

  /** A slow disk reads 10 MB a second. */
  private static final long BYTES_PER_MILLI = 10_000;

  /** Receives progress and the end. */
  interface Listener {
    /**
     * More is in the directory.
     *
     * @param done bytes of the stores' files, fetched or found
     * @param received bytes that were transferred for it
     */
    void moved(long done, int received);

    /** A file of the directory is damaged, and is fetched again. */
    void mending(String problem);

    /** That many files of the directory are archived, and are not shared. */
    void archived(int files);

    /** A file has arrived damaged; nothing more is fetched. */
    void damaged(DamagedFileException file);

    /** A file of a search index has arrived damaged; the others are still fetched. */
    void searchFileDamaged(DamagedFileException file);

    /** All files are there, and sound unless they were reported. */
    void fetched(List<StoredFile> files) throws IOException;
  }

  private static final class Chunk {
    final StoredFile file;
    final long offset;
    final int bytes;
    long askedNanos;
    ByteBuffer content;

    Chunk(StoredFile file, long offset) {
      this.file = file;
      this.offset = offset;
      long rest = file.bytes() - offset;
      this.bytes = rest <= LAST_CHUNK_BYTES ? (int) rest : CHUNK_BYTES;
    }

    boolean isLast() {
      return offset + bytes == file.bytes();
    }
  }

  private final BackupDirectory directory;
  private final BackupDisk disk;
  private final NodeClock clock;
  private final SourceCalls calls;
  private final HostPort source;
  private final BackupRequests.Opened opened;
  private final SourceHold hold;
  private final FetchPace pace;
  private final Listener listener;
  private final List<StoredFile> stored = new ArrayList<>();
  private final Deque<StoredFile> toCompare = new ArrayDeque<>();
  private final Deque<StoredFile> toFetch = new ArrayDeque<>();

  /** In the order in which they are written. */
  private final Deque<Chunk> asked = new ArrayDeque<>();

  private final NavigableMap<String, Long> present = new TreeMap<>();
  private final FileChecks checks;
  private Set<StoredFile> sound = new HashSet<>();
  private boolean fetching;
  private boolean pausing;
  private DamagedFileException damaged;
  private IOException unreadable;
  private long askedBytes;
  private long nextOffset;
  private StoringFile writing;

  FileFetch(
      BackupPorts ports,
      SourceCalls calls,
      HostPort source,
      BackupRequests.Opened opened,
      FetchPace pace,
      Listener listener) {
    this.pace = pace;
    this.directory = ports.directory();
    this.disk = directory.disk();
    this.clock = ports.clock();
    this.checks = new FileChecks(ports.loop(), () -> calls.run(this::verified));
    this.calls = calls;
    this.source = source;
    this.opened = opened;
    this.hold = new SourceHold(calls, source, opened);
    this.listener = listener;
  }

  /**
   * Begins.
   *
   * @param previous the newest backup in the directory, or null
   * @param verified the files that earlier attempts have found sound; this one adds to them
   */
  void start(BackupManifest previous, Set<StoredFile> verified) throws IOException {
    sound = verified;
    hold.keep();
    disk.settle();
    Collection<BackupDisk.Listed> listed = directory.files().values();
    listed.stream()
        .filter(BackupDisk.Listed::readable)
        .forEach(file -> present.put(file.name(), file.bytes()));
    if (present.size() < listed.size()) {
      listener.archived(listed.size() - present.size());
    }
    BackupManifest wanted = opened.description();
    Map<String, StoredFile> unchanged = new HashMap<>();
    if (previous != null && previous.source().store() == wanted.source().store()) {
      previous.files().stream()
          .filter(file -> file.isImmutable() && isPresent(file))
          .forEach(file -> unchanged.put(file.prefix(), file));
    }
    for (StoredFile file : wanted.files()) {
      String similar = present.ceilingKey(file.prefix());
      if (unchanged.containsKey(file.prefix())) {
        found(unchanged.get(file.prefix()));
      } else {
        (similar != null && similar.startsWith(file.prefix()) ? toCompare : toFetch).add(file);
      }
    }
    if (wanted.end().entry().isAfter(wanted.baseAt())) {
      writing = new StoringFile(disk.draft());
      fetchLog(wanted.baseAt(), BackupRequests.BATCH_BYTES);
    } else {
      compare();
    }
  }

  private boolean isPresent(StoredFile file) {
    return present.getOrDefault(file.storedName(), -1L) == file.bytes();
  }

  /** The checksums in a table file cover all of it; other files need that in their name too. */
  private void found(StoredFile file) throws IOException {
    if (sound.contains(file)) {
      share(file);
    } else if (file.isImmutable()) {
      checks.add(disk.verify(file, false), failure -> sharedWasVerified(file, failure));
    } else {
      try {
        directory.read(file, new byte[BUFFER_BYTES], (offset, bytes, length) -> {});
        share(file);
      } catch (TapdbException unsound) {
        mend(file);
      }
    }
  }

  private void sharedWasVerified(StoredFile file, IOException failure) {
    if (failure == null) {
      share(file);
    } else {
      mend(file);
    }
  }

  private void share(StoredFile file) {
    sound.add(file);
    stored.add(file);
    listener.moved(file.bytes(), 0);
  }

  /** If the source has what the file once had, it gets the same name, and mends earlier backups. */
  private void mend(StoredFile file) {
    listener.mending(disk.show(file.path()) + " is damaged");
    toFetch.add(file);
  }

  private void fetchedWasVerified(StoredFile file, IOException failure) {
    switch (failure) {
      case null -> sound.add(file);
      case DamagedFileException ofIndex when file.isDispensable() ->
          listener.searchFileDamaged(ofIndex);
      case DamagedFileException arrived -> damaged = arrived;
      default -> unreadable = failure;
    }
  }

  private void verified() throws IOException {
    if (fetching) {
      fetch();
    }
  }

  private void fetchLog(OpTime after, int batchBytes) {
    OpTime end = opened.description().end().entry();
    long askedNanos = clock.nanos();
    hold.ask(
        BackupRequests.log(after, end, batchBytes),
        reply -> {
          BackupRequests.Entries entries = BackupRequests.Entries.read(reply, after);
          if (entries == null || entries.batch().isEmpty()) {
            calls.breakOff(0, source + " did not send the oplog after " + after);
            return;
          }
          LogBatch batch = entries.batch();
          boolean isLast = batch.last().equals(end);
          if (!isLast) {
            // the next batch travels while this one is stored
            long took = clock.nanos() - askedNanos;
            fetchLog(
                batch.last(), BatchSize.after(batch.bytes(), took, calls.roundTripNanos(source)));
          }
          byte[] bytes = batch.encode();
          writing.write(bytes, 0, bytes.length);
          listener.moved(0, bytes.length);
          if (isLast) {
            finish(StoredFile.LOG, "entries");
            compare();
          }
        });
  }

  /** A file of the same name and length may be of another member, or of an earlier store. */
  private void compare() throws IOException {
    StoredFile file = toCompare.poll();
    if (file == null) {
      fetch();
      return;
    }
    calls.ask(
        source,
        BackupRequests.checksum(opened.id(), file),
        SourceCalls.ANSWER_MILLIS + file.bytes() / BYTES_PER_MILLI,
        reply -> {
          StoredFile theirs = file.withChecksum(reply.get(BackupRequests.CHECKSUM).string());
          if (isPresent(theirs)) {
            found(theirs);
          } else {
            toFetch.add(file);
          }
          compare();
        });
  }

  private void fetch() throws IOException {
    fetching = true;
    if (unreadable != null) {
      throw unreadable;
    }
    if (damaged != null) {
      listener.damaged(damaged);
      return;
    }
    while (!toFetch.isEmpty() && pace.hasRoom(asked.size(), askedBytes) && !pauses()) {
      Chunk chunk = new Chunk(toFetch.element(), nextOffset);
      nextOffset = chunk.isLast() ? 0 : nextOffset + chunk.bytes;
      if (chunk.isLast()) {
        toFetch.remove();
      }
      asked.add(chunk);
      askedBytes += chunk.bytes;
      chunk.askedNanos = clock.nanos();
      pace.asked(chunk.bytes, chunk.askedNanos);
      hold.ask(
          BackupRequests.read(opened.id(), chunk.file, chunk.offset, chunk.bytes),
          reply -> arrived(chunk, reply));
    }
    if (toFetch.isEmpty() && asked.isEmpty() && checks.areDone()) {
      stored.sort(Comparator.comparing(StoredFile::storedName));
      listener.fetched(stored);
    }
  }

  /** Whether the next request has to wait; fetching then goes on by itself. */
  private boolean pauses() {
    long pause = pace.pauseMillis(clock.nanos());
    if (pause > 0 && !pausing) {
      pausing = true;
      calls.later(
          pause,
          () -> {
            pausing = false;
            fetch();
          });
    }
    return pausing;
  }

  private void arrived(Chunk chunk, Doc reply) throws IOException {
    ByteBuffer content = BackupRequests.data(reply);
    if (content == null || content.remaining() != chunk.bytes) {
      calls.breakOff(0, "a chunk of " + chunk.file.name() + " from " + source + " is damaged");
      return;
    }
    chunk.content = content;
    while (!asked.isEmpty() && asked.element().content != null) {
      askedBytes -= asked.element().bytes;
      write(asked.remove());
    }
    boolean busy = reply.get(BackupRequests.BUSY).sameBytes(Value.TRUE);
    pace.arrived(chunk.bytes, chunk.askedNanos, clock.nanos(), busy);
    fetch();
  }

  private void write(Chunk chunk) throws IOException {
    if (writing == null) {
      writing = new StoringFile(disk.draft(chunk.file.bytes()));
    }
    ByteBuffer content = chunk.content;
    writing.write(content.array(), content.arrayOffset() + content.position(), chunk.bytes);
    if (chunk.isLast()) {
      StoredFile file = finish(chunk.file.part(), chunk.file.name());
      checks.add(disk.verify(file, false), failure -> fetchedWasVerified(file, failure));
    }
    listener.moved(chunk.bytes, chunk.bytes);
  }

  private StoredFile finish(String part, String name) throws IOException {
    stored.add(writing.finish(part, name));
    writing = null;
    return stored.getLast();
  }

  /** Ends the verifications, and deletes the file that is incomplete. */
  @Override
  public void close() throws IOException {
    checks.cancel();
    if (writing != null) {
      writing.close();
    }
  }
}
