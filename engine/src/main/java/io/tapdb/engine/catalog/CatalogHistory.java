// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.catalog;

import io.tapdb.document.Reservation;
import io.tapdb.document.WouldBlock;
import io.tapdb.engine.store.Snapshot;
import java.lang.ref.SoftReference;
import java.util.Map;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * The current catalog, and earlier ones for readers of older snapshots. Charges both to {@link
 * CatalogMemory}.
 *
 * <p>Only the commit lane adds to it; any thread reads. Catalogs share what has not changed between
 * them, so the last some thousand fit. For an older snapshot the catalog is read from that
 * snapshot.
 */
public final class CatalogHistory implements AutoCloseable {
  /**
   * A catalog and the timestamp of the entry that created it.
   *
   * @param leftBytes the heap that all changes up to here have left to the catalogs before them
   */
  private record Link(long timestamp, Catalog catalog, long leftBytes) {}

  private record Links(Link newest, PSortedMap<Long, Link> earlier) {}

  /** A catalog that was read from an old snapshot, for as long as the heap has room for it. */
  private record Reread(long timestamp, SoftReference<Catalog> catalog) {
    Catalog of(Snapshot snapshot) {
      return timestamp == snapshot.timestamp() ? catalog.get() : null;
    }
  }

  private final long maxEarlierBytes;
  private final Reservation currentBytes;
  private final Reservation earlierBytes;
  private volatile Links links;
  private volatile Reread reread = new Reread(0, new SoftReference<>(null));

  /** Begins with the catalog in the store, without a limit. */
  public CatalogHistory(Snapshot snapshot) {
    this(snapshot, CatalogMemory.unlimited());
  }

  /** Begins with the catalog in the store, even if that is beyond the limit. */
  public CatalogHistory(Snapshot snapshot, CatalogMemory memory) {
    Catalog stored = Catalog.empty(memory).read(snapshot);
    this.links = new Links(new Link(0, stored, 0), TreePMap.empty(Long::compareUnsigned));
    this.maxEarlierBytes = memory.earlier().limit();
    this.currentBytes = memory.current().open();
    this.earlierBytes = memory.earlier().open();
    resize(currentBytes, stored.heapBytes());
  }

  /** The newest catalog, which may not be visible to readers yet. */
  public Catalog newest() {
    return links.newest().catalog();
  }

  /**
   * The snapshot together with its catalog. If that fails, the snapshot is closed.
   *
   * @throws WouldBlock if the catalog has to be read, and the snapshot reads only from memory
   */
  public ReadView readView(Snapshot snapshot) {
    Links now = links;
    if (Long.compareUnsigned(now.newest().timestamp(), snapshot.timestamp()) <= 0) {
      return new ReadView(snapshot, now.newest().catalog());
    }
    Map.Entry<Long, Link> kept = now.earlier().floorEntry(snapshot.timestamp());
    Catalog known = kept == null ? reread.of(snapshot) : kept.getValue().catalog();
    try {
      if (known == null && snapshot.isMemoryOnly()) {
        throw WouldBlock.INSTANCE;
      }
      return new ReadView(snapshot, known == null ? read(snapshot) : known);
    } catch (RuntimeException failed) {
      snapshot.close();
      throw failed;
    }
  }

  /** One at a time, so that many readers of one old snapshot do not build a catalog each. */
  private synchronized Catalog read(Snapshot snapshot) {
    Catalog catalog = reread.of(snapshot);
    if (catalog == null) {
      catalog = newest().read(snapshot);
      reread = new Reread(snapshot.timestamp(), new SoftReference<>(catalog));
    }
    return catalog;
  }

  /** Replaces the catalog from that entry on; commit lane only. */
  public void add(long timestamp, Catalog catalog) {
    Link before = links.newest();
    PSortedMap<Long, Link> earlier = links.earlier();
    if (before.timestamp() != timestamp) {
      earlier = earlier.plus(before.timestamp(), before);
    }
    long left = before.leftBytes() + catalog.bytesLeftTo(before.catalog());
    // the last one stays: readers use it until the entry is published
    while (earlier.size() > 1 && heldBytes(earlier, left) > maxEarlierBytes) {
      earlier = earlier.minusFirstEntry();
    }
    links = new Links(new Link(timestamp, catalog, left), earlier);
    resize(currentBytes, catalog.heapBytes());
    resize(earlierBytes, heldBytes(earlier, left));
  }

  private static long heldBytes(PSortedMap<Long, Link> earlier, long left) {
    return earlier.isEmpty() ? 0 : left - earlier.firstEntry().getValue().leftBytes();
  }

  private static void resize(Reservation reservation, long bytes) {
    if (bytes > reservation.bytes()) {
      reservation.growAnyway(bytes - reservation.bytes());
    } else {
      reservation.shrink(reservation.bytes() - bytes);
    }
  }

  /** Gives its memory back to the accounts. */
  @Override
  public void close() {
    currentBytes.close();
    earlierBytes.close();
  }
}
