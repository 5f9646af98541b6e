// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.column;

import java.util.Arrays;
import java.util.List;

/**
 * Series and time of some records with neighbouring ids, by which they are found in their blocks.
 * Measurements that arrive at regular times and in a regular order take less than a bit each.
 */
public final class LocatorPage {
  public static final LocatorPage EMPTY = new LocatorPage(new byte[] {0});

  /** The number of no series. */
  static final long NOWHERE = 0;

  private static final int RECORDS = 512;

  /** Where a record is. A removal sorts before the new place of the same record. */
  public record Place(long recordId, long seriesNumber, long time) implements Comparable<Place> {
    @Override
    public int compareTo(Place other) {
      return recordId != other.recordId
          ? Long.compare(recordId, other.recordId)
          : Long.compare(seriesNumber, other.seriesNumber);
    }
  }

  private final long[] recordIds;
  private final long[] seriesNumbers;
  private final long[] times;

  public LocatorPage(byte[] bytes) {
    ByteSource in = new ByteSource(bytes, 0);
    int size = in.nextCount();
    recordIds = IntegerCodec.read(in, size);
    seriesNumbers = IntegerCodec.read(in, size);
    times = IntegerCodec.read(in, size);
  }

  /** The page that a record belongs to. */
  public static long numberOf(long recordId) {
    return Long.divideUnsigned(recordId, RECORDS);
  }

  public int size() {
    return recordIds.length;
  }

  /** Its places, in the order of their record ids. */
  public Place place(int index) {
    return new Place(recordIds[index], seriesNumbers[index], times[index]);
  }

  /** Null if there is no such record. */
  public Place find(long recordId) {
    int index = Arrays.binarySearch(recordIds, recordId);
    return index < 0 ? null : place(index);
  }

  /** The bytes of this page after some changes in their order; null if it is empty then. */
  public byte[] with(List<Place> changes) {
    Place[] slots = new Place[RECORDS];
    for (int i = 0; i < size(); i++) {
      slots[Math.floorMod(recordIds[i], RECORDS)] = place(i);
    }
    changes.forEach(place -> slots[Math.floorMod(place.recordId(), RECORDS)] = place);
    long[][] columns = new long[3][RECORDS];
    int size = 0;
    for (Place place : slots) {
      if (place != null && place.seriesNumber() != NOWHERE) {
        columns[0][size] = place.recordId();
        columns[1][size] = place.seriesNumber();
        columns[2][size++] = place.time();
      }
    }
    ByteSink out = new ByteSink(Long.SIZE);
    out.putUnsigned(size);
    for (long[] column : columns) {
      IntegerCodec.write(column, size, out);
    }
    return size == 0 ? null : out.toByteArray();
  }
}
