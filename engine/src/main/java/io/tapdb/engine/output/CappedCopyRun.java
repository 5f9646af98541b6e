// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.output;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.Rows;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.modify.WriteContext;
import io.tapdb.engine.store.CollectionTotals;
import io.tapdb.engine.write.WriteListener;

/**
 * {@code cloneCollectionAsCapped}: like {@code $out}, but it copies documents unchanged into a new
 * capped collection. Those that the cap would remove again are never written.
 */
public final class CappedCopyRun extends OutRun {
  /**
   * What is copied.
   *
   * @param rows all documents of the source, in natural order
   * @param totals their number and size
   * @param options those of the new collection
   */
  public record Source(Rows rows, CollectionTotals totals, Doc options) {}

  private final Doc options;

  public CappedCopyRun(
      Environment environment,
      Namespace target,
      Source source,
      WriteContext context,
      UnfinishedOutputs unfinished,
      WriteListener<Boolean> listener) {
    super(environment, target, Value.MISSING, new Newest(source), context, unfinished, listener);
    this.options = source.options();
  }

  @Override
  TargetDefinition definitionOf(Namespace name, ReadView view) {
    if (view.find(name) != null || view.catalog().view(name) != null) {
      throw new TapdbException(ErrorCode.NAMESPACE_EXISTS, "target namespace exists: " + name);
    }
    return TargetDefinition.ofNew(options);
  }

  @Override
  Doc prepare(Doc row) {
    return row;
  }

  /** The last rows that are within the limits, and at least one. */
  private static final class Newest implements Rows {
    private final Rows rows;
    private final long maxRows;
    private long rowsLeft;
    private long excessBytes;

    Newest(Source source) {
      Value max = source.options().get("max");
      this.rows = source.rows();
      this.maxRows = max.isMissing() || max.int64() == 0 ? Long.MAX_VALUE : max.int64();
      this.rowsLeft = source.totals().records();
      this.excessBytes = source.totals().bytes() - source.options().get("size").int64();
    }

    @Override
    public Doc next() {
      Doc row = rows.next();
      while (row != null && rowsLeft > (excessBytes > 0 ? 1 : maxRows)) {
        rowsLeft--;
        excessBytes -= row.length();
        row = rows.next();
      }
      return row;
    }

    @Override
    public void close() {
      rows.close();
    }
  }
}
