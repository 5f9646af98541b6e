// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.document.bson.ValueSummary;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * Merges documents: each field is at its first position and has its last value. The cost of adding
 * a document does not depend on the size of the result so far.
 */
public final class MergedObject {
  /** Approximate memory of a field in addition to its name and value. */
  private static final int OVERHEAD = 96;

  private final UnaryOperator<Value> keeping;

  /** The only document so far, used as it is; null as soon as there is a second one. */
  private Doc only = Doc.EMPTY;

  private final Map<String, Value> fields = new LinkedHashMap<>();
  private long bytes;

  /**
   * An empty result.
   *
   * @param keeping applied to each value before it is stored, so that it does not keep a larger
   *     array alive
   */
  public MergedObject(UnaryOperator<Value> keeping) {
    this.keeping = keeping;
  }

  /** Merges a document into the result; a null or missing value changes nothing. */
  public void add(Value over) {
    if (over.isNullish()) {
      return;
    }
    if (!over.isDocument()) {
      throw new TapdbException(
          QueryErrorCode.MERGE_OF_NON_OBJECT,
          "$mergeObjects requires object inputs, but input "
              + ValueSummary.value(over)
              + " is of type "
              + BsonTypes.name(over.type()));
    }
    if (only != null && only.isEmpty()) {
      only = keeping.apply(over).doc();
      bytes = only.length();
      return;
    }
    if (only != null) {
      bytes = 0;
      collect(only);
      only = null;
    }
    collect(over.doc());
  }

  private void collect(Doc document) {
    FieldCursor field = document.fields();
    while (field.next()) {
      Value value = field.value();
      Value before = fields.put(field.name(), keeping.apply(value));
      bytes += value.length() + (before == null ? field.nameLength() + 2L : -before.length());
      ValueLimits.checkBytes(bytes);
    }
  }

  /** Approximate memory in bytes. */
  public long heldBytes() {
    return bytes + (long) OVERHEAD * fields.size();
  }

  /** The merged document. */
  public Doc build() {
    if (only != null) {
      return only;
    }
    DocWriter writer = new DocWriter((int) bytes + 5);
    fields.forEach(writer::put);
    return writer.build();
  }
}
