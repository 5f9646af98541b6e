// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.update;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.MemoryClaim;
import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocEdits;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/** The application of an update to one document: the document, the context and the current path. */
final class UpdateRun implements AutoCloseable {
  /**
   * Factor by which intermediate results may exceed the size limit, as a later operator may shrink
   * the document again.
   */
  private static final int SLACK = 4;

  /**
   * Up to this many values are looked up in the document; for more, its fields are put into a map.
   */
  private static final int FEW_LOOKUPS = 12;

  private final Doc root;
  private final UpdateContext context;
  private final WorkMeter meter;
  private final MemoryClaim claim;

  /** The bytes that the update has added so far. */
  private long addedBytes;

  /** The names of the fields on the current path; null for an array element. */
  private String[] names = new String[8];

  private int[] indexes = new int[8];
  private int depth;

  private int lookups;
  private boolean rewritten;
  private Map<String, Value> fields;

  UpdateRun(Doc root, UpdateContext context, Operation operation) {
    this.meter = operation.meter();
    this.claim = new MemoryClaim(operation);
    this.root = root;
    this.context = context;
  }

  /** The document before the update. */
  Doc root() {
    return root;
  }

  /** The value at a path of the document before the update. */
  Value before(FieldPath path) {
    meter.pass(root.length());
    if (fields == null && ++lookups <= FEW_LOOKUPS) {
      return path.valueIn(root);
    }
    if (fields == null) {
      fields = new HashMap<>();
      FieldCursor field = root.fields();
      while (field.next()) {
        fields.putIfAbsent(field.name(), field.value());
      }
    }
    Value value = fields.getOrDefault(path.first(), Value.MISSING);
    if (path.isLast()) {
      return value;
    }
    return value.isDocument() ? path.rest().valueIn(value.doc()) : Value.MISSING;
  }

  UpdateContext context() {
    return context;
  }

  /** Notes that an operator has written a value that was there already. */
  void noteRewrite() {
    rewritten = true;
  }

  /** Whether the document counts as modified even if it stays as it was. */
  boolean hasRewritten() {
    return rewritten;
  }

  void enter(String field) {
    meter.pass(0);
    if (depth == names.length) {
      names = Arrays.copyOf(names, depth * 2);
      indexes = Arrays.copyOf(indexes, depth * 2);
    }
    names[depth++] = field;
  }

  void enter(int index) {
    enter(null);
    indexes[depth - 1] = index;
  }

  void leave() {
    depth--;
  }

  /** Whether the current path leads through an array. */
  boolean insideArray() {
    for (int i = 0; i < depth; i++) {
      if (names[i] == null) {
        return true;
      }
    }
    return false;
  }

  /** The last part of the current path: a field name or an array index. */
  String lastPart() {
    return depth == 0 ? "" : part(depth - 1);
  }

  /** The current path, dotted. */
  String path() {
    StringBuilder path = new StringBuilder();
    for (int i = 0; i < depth; i++) {
      path.append(i == 0 ? "" : ".").append(part(i));
    }
    return path.toString();
  }

  private String part(int i) {
    return names[i] == null ? Integer.toString(indexes[i]) : names[i];
  }

  /** Aborts an update whose result has become far too large, to protect the memory. */
  void checkSize(DocEdits edits) {
    if (edits.size() > (long) SLACK * context.limits().maxBytes()) {
      throw tooLarge(context);
    }
  }

  static TapdbException tooLarge(UpdateContext context) {
    return new TapdbException(
        ErrorCode.BSON_OBJECT_TOO_LARGE,
        (context.inserting()
                ? "Document to upsert is larger than "
                : "Resulting document after update is larger than ")
            + context.limits().maxBytes());
  }

  WorkMeter meter() {
    return meter;
  }

  /**
   * Counts bytes that are about to be added to the document. The limit applies to all parts
   * together, since the new parts are all held until their parent is built.
   */
  void grow(long bytes) {
    if (bytes > 0) {
      addedBytes += bytes;
      if (addedBytes > context.limits().maxBytes()) {
        throw tooLarge(context);
      }
      claim.resizeForBuffer(addedBytes);
    }
  }

  /** Counts memory that one operator is about to use, until the document next grows. */
  void borrow(long bytes) {
    claim.resize(MemoryClaim.BUFFER_FACTOR * addedBytes + bytes);
  }

  @Override
  public void close() {
    claim.close();
  }
}
