// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.plan;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.KeyReader;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.filter.Filter;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.index.IndexField;
import java.util.List;

/**
 * Builds the documents that a query needs from index keys alone, without reading the records.
 *
 * <p>This requires that the index has every field that is needed, that it is not multikey, and that
 * it covers the whole filter. A key does not distinguish a missing field from null, and cannot
 * restore some rare values; for those the document is read after all.
 */
public final class CoveredProjection implements PlanNode {
  private final IndexScan scan;
  private final Dependencies needed;

  private CoveredProjection(IndexScan scan, Dependencies needed) {
    this.scan = scan;
    this.needed = needed;
  }

  /**
   * The step that covers the query, or null if it cannot be covered.
   *
   * @param left the condition that remains to be tested on documents, or null
   */
  public static CoveredProjection over(IndexScan scan, Filter left, Dependencies needed) {
    IndexEntry index = scan.index();
    if (left != null || needed.isWhole() || needed.paths().isEmpty() || index.isMultikey()) {
      return null;
    }
    for (String path : needed.paths()) {
      boolean indexed =
          index.fields().stream()
              .anyMatch(f -> f.path().size() == 1 && f.path().text().equals(path));
      if (!indexed) {
        return null;
      }
    }
    return new CoveredProjection(scan, needed);
  }

  @Override
  public String stage() {
    return "PROJECTION_COVERED";
  }

  @Override
  public void describe(DocWriter into) {
    into.open("transformBy");
    needed.paths().forEach(path -> into.put(path, 1));
    into.close();
  }

  @Override
  public List<PlanNode> inputs() {
    return List.of(scan);
  }

  @Override
  public Stage open(Reader reader) {
    return new Stage(this, List.of(scan.open(reader))) {
      @Override
      protected boolean advance(Row row) {
        while (input().next(row)) {
          // the index may have become multikey since planning
          row.document = reader.isMultikey(scan.index()) ? null : fromKey(row);
          if (row.document == null) {
            stats.docsExamined++;
            row.document = reader.document(row.recordId);
          }
          if (row.document != null) {
            return true;
          }
        }
        return false;
      }
    };
  }

  /** The document with the needed indexed fields, or null if the key is not sufficient. */
  private Doc fromKey(Row row) {
    if (!KeyReader.canRestore(row.types)) {
      return null;
    }
    KeyReader values = new KeyReader(row.key, row.types);
    DocWriter document = new DocWriter(64);
    for (IndexField field : scan.index().fields()) {
      Value value = values.next(field.descending());
      if (value.isNullish()) {
        return null;
      }
      if (needed.paths().contains(field.path().text())) {
        document.put(field.path().text(), value);
      }
    }
    return document.build();
  }
}
