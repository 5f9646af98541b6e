// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store;

/**
 * A forward scan of records in the stable store that reads cached pages where there are any, and
 * may cache the pages that it reads from the store.
 */
final class PagedScan implements EntryCursor {
  private static final long NO_PAGE = -1;

  private final CachedBase base;
  private final int table;
  private final byte[] high;

  /** The first id after the range, unsigned. */
  private final long end;

  /** Null if no pages are to be cached. */
  private final RecordPage.Builder builder;

  /** The least id that has not been passed, unsigned. */
  private long next;

  private long number = NO_PAGE;

  /** The page of that number; null if it is not cached. */
  private RecordPage page;

  /** Whether the builder has all records of that page before {@link #next}. */
  private boolean building;

  private EntryCursor stored;
  private Runnable whileSkipping = () -> {};
  private Place place = Place.ELSEWHERE;
  private long storedId;
  private byte[] value;

  /** Where the cursor of the store is, with regard to the first record from {@link #next} on. */
  private enum Place {
    ELSEWHERE,
    BEFORE,
    AT
  }

  /** Begins a scan; the bounds of the range are keys of records. */
  PagedScan(CachedBase base, int table, KeyRange range, boolean caches) {
    this.base = base;
    this.table = table;
    this.high = range.high();
    this.end = high == null ? -1 : Tables.recordId(high);
    this.next = range.low() == null ? 0 : Tables.recordId(range.low());
    this.builder = caches ? new RecordPage.Builder() : null;
  }

  @Override
  public boolean next() {
    while (isInRange(next)) {
      if (RecordPage.numberOf(next) != number) {
        enter(RecordPage.numberOf(next));
      }
      if (page == null && !findStored()) {
        return finish();
      }
      long id = page == null ? storedId : page.ceiling(next);
      if (RecordPage.numberOf(id) == number && isInRange(id)) {
        value = page == null ? takeStored() : page.get(id);
        next = id + 1;
        return true;
      }
      next = page == null ? RecordPage.firstOf(RecordPage.numberOf(id)) : id;
    }
    return false;
  }

  private boolean isInRange(long id) {
    return Long.compareUnsigned(id, end) < 0;
  }

  private void enter(long entered) {
    endPage();
    number = entered;
    page = base.cachedPage(table, number);
    if (page != null) {
      place = Place.ELSEWHERE;
    } else if (builder != null && next == RecordPage.firstOf(number)) {
      builder.clear();
      building = true;
    }
  }

  private void endPage() {
    if (building) {
      base.cache(table, number, builder.build());
      building = false;
    }
  }

  private boolean finish() {
    // after a bound the page may have more records
    building &= high == null;
    endPage();
    next = end;
    return false;
  }

  private boolean findStored() {
    if (stored == null) {
      stored = base.stored(table, new KeyRange(Tables.recordKey(next), high), builder != null);
      stored.whileSkipping(whileSkipping);
    } else if (place == Place.ELSEWHERE) {
      stored.seek(Tables.recordKey(next));
    }
    if (place != Place.AT) {
      if (!stored.next()) {
        return false;
      }
      storedId = Tables.recordId(stored.key());
      place = Place.AT;
    }
    return true;
  }

  private byte[] takeStored() {
    byte[] record = stored.value();
    place = Place.BEFORE;
    building = building && builder.add(storedId, record);
    return record;
  }

  @Override
  public byte[] key() {
    return Tables.recordKey(next - 1);
  }

  @Override
  public byte[] value() {
    return value;
  }

  @Override
  public void seek(byte[] bound) {
    next = Tables.recordId(bound);
    building = false;
    // the cursor of the store may have gone past the bound already
    close();
    place = Place.ELSEWHERE;
  }

  @Override
  public void whileSkipping(Runnable check) {
    whileSkipping = check;
    if (stored != null) {
      stored.whileSkipping(check);
    }
  }

  @Override
  public void close() {
    if (stored != null) {
      stored.close();
      stored = null;
    }
  }
}
