// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.range;

import static java.util.Objects.requireNonNull;

import io.tapdb.document.batch.Batch;
import io.tapdb.document.batch.BatchWork;
import io.tapdb.document.batch.Selections;
import io.tapdb.document.batch.ValueVector;
import io.tapdb.document.batch.VectorBuilder;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldName;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import io.tapdb.document.filter.Interval;
import io.tapdb.engine.column.Block;
import io.tapdb.engine.column.Slice;
import io.tapdb.engine.store.CachedColumn;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The records of a range in one snapshot. Some of them are rows of columns, the others documents.
 */
public final class RangeBatch extends Batch {
  private final long firstId;

  /** The records that exist, by their distance from the first id. */
  private final BitSet records;

  /** Those of them that are read from {@link #documents}. */
  private final BitSet fresh;

  private final List<Doc> documents;

  /** By field; empty if all records are fresh. */
  private final Map<String, CachedColumn> columns;

  private final Map<String, Decoded> decoded = new HashMap<>();
  private int @Nullable [] idOfRow;
  private @Nullable Sources sources;

  /** The rows that are documents, and those that are in the columns. */
  private record Sources(int[] freshRows, int[] columnRows) {}

  /**
   * The block of a field.
   *
   * @param blockRows the row in it for each row of the batch; null if they are the same
   */
  private record Decoded(Slice slice, IntFunction<Value> values, int @Nullable [] blockRows) {}

  RangeBatch(
      long firstId,
      BitSet records,
      BitSet fresh,
      List<Doc> documents,
      Map<String, CachedColumn> columns,
      BatchWork work) {
    super(records.cardinality(), work);
    this.firstId = firstId;
    this.records = records;
    this.fresh = fresh;
    this.documents = documents;
    this.columns = columns;
  }

  /** How many of its rows were read as documents. */
  public int documentRows() {
    return documents.size();
  }

  public long recordId(int row) {
    return firstId + ids()[row];
  }

  /** The id of its last record, if it has any. */
  public long lastRecordId() {
    return firstId + records.length() - 1;
  }

  /** How many of its rows have a smaller id. */
  public int rowsBefore(long recordId) {
    return recordId <= firstId ? 0 : records.get(0, (int) (recordId - firstId)).cardinality();
  }

  private int[] ids() {
    if (idOfRow == null) {
      idOfRow = new int[size()];
      for (int row = 0, id = -1; row < idOfRow.length; row++) {
        id = records.nextSetBit(id + 1);
        idOfRow[row] = id;
      }
    }
    return idOfRow;
  }

  private Sources sources() {
    if (sources == null) {
      int[] ids = ids();
      int[] freshRows = fresh.stream().map(id -> Arrays.binarySearch(ids, id)).toArray();
      sources = new Sources(freshRows, Selections.without(freshRows, size()));
    }
    return sources;
  }

  private Decoded decoded(String field) {
    return decoded.computeIfAbsent(
        field,
        name -> {
          CachedColumn column = requireNonNull(columns.get(name));
          Slice slice = new Block(column.block()).slice(0);
          work().hold(slice.decodedBytes());
          return new Decoded(slice, slice.values(name), placesIn(column.present()));
        });
  }

  private int @Nullable [] placesIn(BitSet present) {
    if (present.equals(records)) {
      return null;
    }
    int[] places = new int[size()];
    for (int row = 0, place = 0, id = present.nextSetBit(0); row < places.length; row++) {
      for (; id >= 0 && id < ids()[row]; place++) {
        id = present.nextSetBit(id + 1);
      }
      places[row] = place;
    }
    return places;
  }

  @Override
  protected @Nullable ValueVector read(FieldPath path) {
    ValueVector ofDocuments = ofDocuments(path);
    if (ofDocuments == null || documents.size() == size()) {
      return work().hold(ofDocuments);
    }
    Decoded column = decoded(path.first());
    ValueVector stored = work().hold(column.slice().vector(path));
    if (stored == null || (documents.isEmpty() && column.blockRows() == null)) {
      return stored;
    }
    int[] places = sources().columnRows();
    work().holdRows(size());
    int[] rows =
        column.blockRows() == null ? places : Selections.within(column.blockRows(), places);
    return new VectorBuilder(size())
        .setAll(places, stored.select(rows))
        .setAll(sources().freshRows(), ofDocuments)
        .build();
  }

  private @Nullable ValueVector ofDocuments(FieldPath path) {
    FieldName name = path.name(0);
    return ValueVector.at(path, documents.size(), i -> documents.get(i).get(name));
  }

  @Override
  public Value field(String name, int row) {
    int place = documents.size() == size() ? row : Arrays.binarySearch(sources().freshRows(), row);
    if (place >= 0) {
      return documents.get(place).get(name);
    }
    Decoded column = decoded(name);
    return column.values().apply(column.blockRows() == null ? row : column.blockRows()[row]);
  }

  @Override
  public boolean mayHave(FieldPath path, Value low, Value high) {
    if (documents.size() == size()
        || decoded(path.first()).slice().mayHave(path.text(), low, high)) {
      return true;
    }
    ValueVector values = ofDocuments(path);
    Interval span = new Interval(low, true, high, true);
    return values == null
        || IntStream.range(0, values.size())
            .mapToObj(values::value)
            .anyMatch(value -> value.isArray() || span.contains(value));
  }
}
