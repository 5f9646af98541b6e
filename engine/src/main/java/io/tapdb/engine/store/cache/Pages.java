// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.cache;

import io.tapdb.engine.store.Footprint;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.cache.CachePolicy.Access;
import io.tapdb.engine.store.cache.CachePolicy.Action;
import io.tapdb.engine.store.cache.CachePolicy.Room;
import io.tapdb.invariant.Invariant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The pages that are cached, and their eviction by sampled LRU, as in Redis: of a few pages picked
 * at random, the least recently used one is evicted. Recency is counted in epochs of misses, so
 * there is no list that a hit has to reorder.
 *
 * <p>Changes take this object's lock. A hit takes none, and writes to shared memory only once for
 * each page and epoch.
 */
final class Pages {
  private static final Invariant ACCOUNTED =
      new Invariant("the directories, the eviction list and the heap account have the same pages");

  /** The sample size of an eviction. */
  private static final int CANDIDATES = 8;

  /** A cache that shrinks looks at so many pages each time that it takes the lock. */
  private static final int SHRINK_BATCH = 256;

  final Frames frames;
  private final long maxHeapBytes;
  private final Map<Integer, Directory> tables = new ConcurrentHashMap<>();

  /** The eviction list, from which samples are drawn; in no order. */
  private final List<Page> all = new ArrayList<>();

  /** Seeded, so that a simulation can be repeated. */
  private final SplittableRandom random = new SplittableRandom(1);

  /** The place of the next candidate for eviction, modulo the number of pages. */
  private int hand;

  private long misses;
  private long evictions;
  private volatile int epoch;
  private volatile long heapBytes;
  private volatile int columnFrames;

  Pages(Frames frames, long maxHeapBytes) {
    this.frames = frames;
    this.maxHeapBytes = maxHeapBytes;
  }

  Directory of(int table) {
    return tables.getOrDefault(table, Directory.EMPTY);
  }

  void touch(Page page) {
    int now = epoch;
    if (page.owner.lastUse != now) {
      page.owner.lastUse = now;
    }
  }

  /** Whether a page of the usual size evicts nothing. */
  boolean hasRoom() {
    return frames.available() >= CANDIDATES && heapBytes < maxHeapBytes - maxHeapBytes / 16;
  }

  /** Notes a miss, and decides on it. */
  synchronized Action onMiss(Access access) {
    if (access != Access.OVERSIZE_SCAN) {
      epoch = (int) (++misses / Math.max(1, frames.capacity() / CachePolicy.IDLE_EPOCHS));
    }
    return CachePolicy.onMiss(access, room(access), misses);
  }

  /** Looks at one page, and leaves the hand on it if it is idle. */
  private Room room(Access access) {
    if (hasRoom() || all.isEmpty()) {
      return Room.FREE;
    }
    Page page = all.get(hand % all.size());
    if (CachePolicy.isIdle(access, epoch - page.lastUse, page.frames.length)) {
      return Room.IDLE;
    }
    hand = random.nextInt(all.size());
    return Room.IN_USE;
  }

  /** The last use of a page that is added now. */
  int lastUse(Action action) {
    return action == Action.KEEP ? epoch : epoch - CachePolicy.IDLE_EPOCHS;
  }

  /**
   * Removes the empty pages on both sides of a range that is to become one, or the reader of a
   * queue would pass a page for each that was ever consumed.
   *
   * @param changed the next key that a flush has yet to apply, whose page stays; or null
   * @return the range with theirs
   */
  synchronized KeyRange joinEmpty(int table, KeyRange range, byte[] changed) {
    Page earlier = of(table).at(range.low(), true);
    Page later = range.high() == null ? null : of(table).at(range.high(), false);
    KeyRange joined = range;
    if (earlier != null && earlier.count == 0) {
      remove(earlier);
      joined = new KeyRange(earlier.low, joined.high());
    }
    if (later != null && later.count == 0 && Keys.compare(changed, later.high) >= 0) {
      remove(later);
      joined = new KeyRange(joined.low(), later.high);
    }
    return joined;
  }

  /** Caches the first entries of a run as all that a range has, unless a page overlaps it. */
  synchronized void add(
      int table, KeyRange range, long timestamp, Run run, int entries, int lastUse) {
    int needed = Math.max(1, Math.ceilDiv(run.pageBytes(entries), Frames.BYTES));
    if (range.isEmpty() || needed > frames.capacity() / 2 || of(table).overlaps(range)) {
      return;
    }
    while (!all.isEmpty() && (frames.available() < needed || heapBytes >= maxHeapBytes)) {
      remove(victim());
      evictions++;
    }
    int[] taken = frames.take(needed);
    if (taken != null) {
      Page page = new Page(table, range, timestamp, run, entries, taken);
      Directory directory = of(table).with(page);
      run.write(page, frames);
      page.lastUse = lastUse;
      page.position = all.size();
      all.add(page);
      heapBytes += page.heapBytes();
      columnFrames += ColumnPages.isColumn(page) ? needed : 0;
      // publishes the contents of the frames to readers
      tables.put(table, directory);
    }
  }

  /**
   * Sets the capacity, and evicts the pages that lie beyond it. One thread at a time calls this.
   */
  void resize(long bytes) {
    int end;
    synchronized (this) {
      frames.resize(bytes);
      end = all.size();
    }
    // backwards, because a removal moves a page only towards the front of the list
    for (; end > 0 && frames.hasRetiredInUse(); end -= SHRINK_BATCH) {
      evictRetired(Math.max(0, end - SHRINK_BATCH), end);
    }
  }

  private synchronized void evictRetired(int from, int to) {
    for (int i = Math.min(to, all.size()) - 1; i >= from; i--) {
      if (frames.isAnyRetired(all.get(i).frames)) {
        remove(all.get(i));
        evictions++;
      }
    }
  }

  /**
   * Gives a page the entries of a run, in place. New objects for each page that a flush changes
   * would fill the old generation.
   *
   * @return false if it is evicted, or they need another number of frames
   */
  synchronized boolean rewrite(Page page, long timestamp, Run run) {
    if (page.isEvicted()
        || Math.ceilDiv(run.pageBytes(run.count()), Frames.BYTES) != page.frames.length) {
      return false;
    }
    page.rewrite(
        new Page(page.table, page.range(), timestamp, run, run.count(), page.frames), run, frames);
    return true;
  }

  private Page victim() {
    Page oldest = null;
    for (int i = 0; i < CANDIDATES; i++) {
      Page page = all.get(hand % all.size());
      hand = random.nextInt(all.size());
      oldest = oldest == null || page.lastUse - oldest.lastUse < 0 ? page : oldest;
    }
    return oldest;
  }

  /** Does nothing if the page is gone already. */
  synchronized void remove(Page page) {
    if (!page.isEvicted()) {
      Directory rest = of(page.table).without(page);
      tables.compute(page.table, (table, before) -> rest.isEmpty() ? null : rest);
      release(page);
    }
  }

  synchronized void drop(int table) {
    List<Page> dropped = of(table).pages();
    tables.remove(table);
    dropped.forEach(this::release);
  }

  synchronized void clear() {
    if (Invariant.THOROUGH) {
      checkInvariants();
    }
    List.copyOf(tables.keySet()).forEach(this::drop);
  }

  private synchronized void release(Page page) {
    if (Invariant.THOROUGH) {
      checkListed(page);
    }
    page.evict();
    frames.giveBack(page.frames);
    heapBytes -= page.heapBytes();
    columnFrames -= ColumnPages.isColumn(page) ? page.frames.length : 0;
    Page last = all.removeLast();
    if (last != page) {
      last.position = page.position;
      all.set(page.position, last);
    }
  }

  synchronized long count() {
    return all.size();
  }

  synchronized long evictions() {
    return evictions;
  }

  int columnFrames() {
    return columnFrames;
  }

  Footprint onHeap() {
    return new Footprint(heapBytes, maxHeapBytes);
  }

  /** Checks the whole structure, in time proportional to the number of cached keys. */
  synchronized void checkInvariants() {
    frames.checkInvariants(all);
    Run keys = new Run();
    int count = 0;
    long bytes = 0;
    for (Directory directory : tables.values()) {
      directory.checkInvariants();
      for (Page page : directory.pages()) {
        checkListed(page);
        keys.readKeys(page, frames);
        page.checkKeys(keys);
        count++;
        bytes += page.heapBytes();
      }
    }
    if (count != all.size() || bytes != heapBytes) {
      throw ACCOUNTED.violated(
          "%d pages of %d bytes in directories, %d listed, %d bytes accounted",
          count, bytes, all.size(), heapBytes);
    }
  }

  private void checkListed(Page page) {
    if (page.isEvicted() || page.position >= all.size() || all.get(page.position) != page) {
      throw ACCOUNTED.violated("that %s is evicted or not listed", page);
    }
  }
}
