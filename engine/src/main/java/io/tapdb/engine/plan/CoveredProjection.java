// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.plan;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.KeyReader;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.Filters;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.index.IndexField;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Builds the documents that a query needs from index keys alone, without reading the records.
 *
 * <p>This requires that the index has the value of every field that is needed or tested, and no
 * array in any of them. A key does not distinguish a missing field from null, and cannot restore
 * some rare values; for those the document is read after all.
 */
public final class CoveredProjection implements PlanNode {
  private final PlanNode input;
  private final IndexEntry index;
  private final Filter filter;
  private final Dependencies needed;

  /** The numbers of the needed fields of the index. */
  private final List<Integer> used;

  private CoveredProjection(
      PlanNode input, IndexEntry index, Filter filter, Dependencies needed, List<Integer> used) {
    this.input = input;
    this.index = index;
    this.filter = filter;
    this.needed = needed;
    this.used = used;
  }

  /**
   * The step that covers the query, or null if it cannot be covered.
   *
   * @param keys returns keys of the index
   * @param left the condition that remains to be tested, or null
   */
  public static CoveredProjection over(
      PlanNode keys, IndexEntry index, Filter left, Dependencies needed) {
    if (needed.isWhole()) {
      return null;
    }
    Dependencies all = left == null ? new Dependencies() : Filters.dependencies(left);
    all.addAll(needed);
    List<Integer> used = new ArrayList<>();
    Set<String> missing = new HashSet<>(all.paths());
    for (int i = 0; i < index.fields().size(); i++) {
      IndexField field = index.fields().get(i);
      if (field.form() == IndexField.Form.VALUE
          && !index.isMultikey(i)
          && missing.remove(field.path().text())) {
        used.add(i);
      }
    }
    return used.isEmpty() || !missing.isEmpty()
        ? null
        : new CoveredProjection(keys, index, left, needed, used);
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
    if (filter != null) {
      into.put("filter", Filters.describe(filter));
    }
  }

  @Override
  public List<PlanNode> inputs() {
    return List.of(input);
  }

  @Override
  public Stage open(Reader reader) {
    return new Stage(this, List.of(input.open(reader))) {
      @Override
      protected boolean advance(Row row) {
        while (input().next(row)) {
          row.document = reader.hasNewArrays(index) ? null : fromKey(row);
          if (row.document == null) {
            stats.docsExamined++;
            row.document = reader.document(row.recordId);
          }
          if (row.document != null && (filter == null || filter.matches(row.document))) {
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
    KeyReader reader = new KeyReader(row.key, row.types);
    Value[] values = new Value[used.getLast() + 1];
    for (int i = 0; i < values.length; i++) {
      values[i] = reader.next(index.fields().get(i).descending());
    }
    for (int field : used) {
      if (values[field].isNullish()) {
        return null;
      }
    }
    DocWriter document = new DocWriter(64);
    write(used, 0, values, document);
    return document.build();
  }

  /** Writes fields whose paths agree in the parts before that depth. */
  private void write(List<Integer> fields, int depth, Value[] values, DocWriter into) {
    for (int field : fields) {
      String name = path(field).part(depth);
      if (depth == path(field).size() - 1) {
        into.put(name, values[field]);
        continue;
      }
      List<Integer> inside =
          fields.stream().filter(other -> path(other).part(depth).equals(name)).toList();
      if (inside.getFirst() == field) {
        write(inside, depth + 1, values, into.open(name));
        into.close();
      }
    }
  }

  private FieldPath path(int field) {
    return index.fields().get(field).path();
  }
}
