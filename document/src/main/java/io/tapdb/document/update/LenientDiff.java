// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.update;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.MemoryClaim;
import io.tapdb.document.TapdbException;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import io.tapdb.invariant.io.LargeBuffers;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Applies a {@link DocDiff} to a document that may be newer than the one it was computed for, as in
 * a dump. What does not fit becomes null or is left out, since a later entry overwrites it.
 */
final class LenientDiff {
  /** The least that a null takes in a long array. */
  private static final int NULL_BYTES = 8;

  /** A change with its name and its place in a map. */
  private static final int CHANGE_BYTES = 160;

  /** A change of a field: the letter of its section, and its value there. */
  private record Change(char section, Value value) {}

  private final UpdateContext context;
  private final WorkMeter meter;
  private final MemoryClaim claim;
  private long changeCount;

  /** The elements added to all arrays so far; a few bytes of a diff can ask for millions. */
  private long added;

  LenientDiff(UpdateContext context, WorkMeter meter, MemoryClaim claim) {
    this.context = context;
    this.meter = meter;
    this.claim = claim;
  }

  Doc document(Doc before, Doc diff) {
    Map<String, Change> changes = changes(diff);
    DocWriter after = new DocWriter(before.length() + diff.length());
    FieldCursor field = before.fields();
    while (field.next()) {
      meter.step();
      Change change = changes.get(field.name());
      if (change == null) {
        after.copy(field);
      } else if (change.section == 'd') {
        // of fields with one name, the update has removed only the first
        changes.remove(field.name());
      } else if (change.section != 'i') {
        after.put(field, changed(field.value(), changes.remove(field.name())));
      }
    }
    changes.forEach(
        (name, change) -> {
          if (change.section == 'u' || change.section == 'i') {
            after.put(name, change.value);
          }
        });
    return after.build();
  }

  private Change change(char section, Value value) {
    meter.step();
    claim.resize(++changeCount * CHANGE_BYTES);
    return new Change(section, value);
  }

  private Map<String, Change> changes(Doc diff) {
    Map<String, Change> changes = new LinkedHashMap<>();
    FieldCursor section = diff.fields();
    while (section.next()) {
      String name = section.name();
      require(section.value().isDocument(), name);
      if (name.startsWith("s")) {
        require(changes.put(name.substring(1), change('s', section.value())) == null, name);
        continue;
      }
      require(name.length() == 1 && "duib".contains(name), name);
      FieldCursor field = section.value().doc().fields();
      while (field.next()) {
        require(
            changes.put(field.name(), change(name.charAt(0), field.value())) == null, field.name());
      }
    }
    return changes;
  }

  private Value changed(Value before, Change change) {
    if (change.section == 'u') {
      return change.value;
    }
    if (change.section == 'b') {
      return spliced(before, change.value);
    }
    Doc diff = change.value.doc();
    if (DiffApplier.isOfArray(diff)) {
      return before.isArray() ? array(before.doc(), diff) : Value.NULL;
    }
    return before.isDocument() ? Value.of(document(before.doc(), diff)) : Value.NULL;
  }

  /** MongoDB 8.0 logs the growth of a compressed column as the bytes from an offset on. */
  private static Value spliced(Value before, Value change) {
    require(change.isDocument(), "b");
    Value offset = change.doc().get("o");
    Value data = change.doc().get("d");
    require(
        offset.type() == BsonTypes.INT32 && offset.int32() >= 0 && data.type() == BsonTypes.BINARY,
        "b");
    byte[] old = before.type() == BsonTypes.BINARY ? before.binaryData() : null;
    if (old == null || offset.int32() > old.length) {
      return before;
    }
    byte[] added = data.binaryData();
    byte[] after = LargeBuffers.copyOf(old, Math.max(old.length, offset.int32() + added.length));
    System.arraycopy(added, 0, after, offset.int32(), added.length);
    return Value.binary(before.binarySubtype(), after);
  }

  private Value array(Doc before, Doc diff) {
    Map<Integer, Change> changes = new HashMap<>();
    int present = before.size();
    long length = present;
    FieldCursor change = diff.without("a", "l").fields();
    while (change.next()) {
      String name = change.name();
      require(name.startsWith("u") || (name.startsWith("s") && change.value().isDocument()), name);
      int index = FieldPath.arrayIndex(name.substring(1));
      require(
          index >= 0 && changes.put(index, change(name.charAt(0), change.value())) == null, name);
      length = Math.max(length, index + 1L);
    }
    Value resized = diff.get("l");
    if (!resized.isMissing()) {
      require(resized.type() == BsonTypes.INT32 && resized.int32() >= 0, "l");
      length = resized.int32();
    }
    added += Math.max(0, length - present);
    if (added * NULL_BYTES > context.limits().maxBytes()) {
      throw UpdateRun.tooLarge(context);
    }
    DocWriter after = DocWriter.array();
    FieldCursor element = before.fields();
    for (int i = 0; i < length; i++) {
      meter.step();
      Value old = i < present && element.next() ? element.value() : Value.NULL;
      after.add(changes.containsKey(i) ? changed(old, changes.get(i)) : old);
    }
    return after.buildArray();
  }

  private static void require(boolean holds, String part) {
    if (!holds) {
      throw new TapdbException(
          ErrorCode.FAILED_TO_PARSE,
          "'" + part + "' in the diff of an update is malformed, unknown or repeated");
    }
  }
}
