// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.plan;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.KeyReader;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.index.IndexField;
import io.tapdb.engine.request.KeyRequest;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Adds to each document the record id and index key by which it was found, for queries that show
 * them. It comes before any sort, after which only documents are left.
 */
public record MatchMetadata(PlanNode input) implements PlanNode {
  /** No path of a query can lead to a field of that name. */
  private static final String FIELD = "$foundBy";

  private static final String RECORD_ID = "$recordId";

  @Override
  public String stage() {
    return "FOUND_BY";
  }

  @Override
  public void describe(DocWriter into) {
    // it has no options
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
        if (!input().next(row)) {
          return false;
        }
        row.document =
            new DocWriter(row.document.length() + 128)
                .copyAll(row.document)
                .open(FIELD)
                .put("id", row.recordId)
                .put("key", key(row))
                .close()
                .build();
        return true;
      }
    };
  }

  /** The fields of the index with the values of the key; empty if no index was used. */
  private static Doc key(Row row) {
    if (row.index == null) {
      return Doc.EMPTY;
    }
    boolean read = row.key != null && KeyReader.canRestore(row.types);
    KeyReader values = read ? new KeyReader(row.key, row.types) : null;
    DocWriter key = new DocWriter(64);
    for (IndexField field : row.index.fields()) {
      // a few rare values cannot be restored from the key, but the document has them
      Value value = read ? values.next(field.descending()) : field.path().valueIn(row.document);
      key.put(field.path().text(), value.isMissing() ? Value.NULL : value);
    }
    return key.build();
  }

  /** The output for a document that has passed this step. */
  public static Doc shown(Doc found, KeyRequest asked, UnaryOperator<Doc> projection) {
    Doc by = found.get(FIELD).doc();
    DocWriter shown = new DocWriter(found.length());
    if (asked.keysOnly()) {
      shown.copyAll(by.get("key").doc());
    } else {
      DocWriter document = new DocWriter(found.length());
      FieldCursor field = found.fields();
      while (field.next()) {
        if (!field.nameIs(FIELD)) {
          document.copy(field);
        }
      }
      shown.copyAll(projection.apply(document.build()));
    }
    return asked.recordIds() ? shown.put(RECORD_ID, by.get("id")).build() : shown.build();
  }
}
