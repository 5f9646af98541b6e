// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.batch;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Rows whose fields are read as vectors. It does not know the order of their top-level fields, and
 * has only those that were asked of its source. Used by one thread at a time.
 */
public abstract class Batch {
  private final int size;
  private final BatchWork work;

  private final Map<List<String>, @Nullable ValueVector> known = new HashMap<>();

  protected Batch(int size, BatchWork work) {
    this.size = size;
    this.work = work;
  }

  public final int size() {
    return size;
  }

  public final BatchWork work() {
    return work;
  }

  /**
   * The values at a path; null if it may lead through an array, which takes documents to follow.
   */
  public final @Nullable ValueVector values(FieldPath path) {
    // for the pass that the caller makes
    work.meter().count(size);
    List<String> parts = path.parts();
    if (!known.containsKey(parts)) {
      known.put(parts, read(path));
    }
    return known.get(parts);
  }

  /** Makes the {@link #values}, and counts them in the {@link #work}. */
  protected abstract @Nullable ValueVector read(FieldPath path);

  /** A top-level field of one row. */
  public abstract Value field(String name, int row);

  /** A document with some top-level fields of one row. */
  public final Doc document(int row, Set<String> names) {
    DocWriter document = new DocWriter(64);
    for (String name : names) {
      document.put(name, field(name, row));
    }
    work.meter().pass(document.size());
    return document.build();
  }

  /** False if no row has a number, a date or an ObjectId in a closed range at a path. */
  public boolean mayHave(FieldPath path, Value low, Value high) {
    return true;
  }

  /** A batch of {@linkplain Selections some rows}. */
  public final Batch select(int[] rows) {
    return rows.length == size ? this : gather(rows);
  }

  /** A batch of rows in any order, each any number of times. */
  public Batch gather(int[] rows) {
    return new Gathered(this, rows);
  }

  private static final class Gathered extends Batch {
    private final Batch all;
    private final int[] rows;

    Gathered(Batch all, int[] rows) {
      super(rows.length, all.work);
      this.all = all;
      this.rows = rows;
      work().hold((long) Integer.BYTES * rows.length);
    }

    @Override
    protected @Nullable ValueVector read(FieldPath path) {
      ValueVector values = all.values(path);
      work().holdRows(rows.length);
      return values == null ? null : values.select(rows);
    }

    @Override
    public Value field(String name, int row) {
      return all.field(name, rows[row]);
    }

    @Override
    public boolean mayHave(FieldPath path, Value low, Value high) {
      return all.mayHave(path, low, high);
    }

    @Override
    public Batch gather(int[] places) {
      return new Gathered(all, Selections.within(rows, places));
    }
  }
}
