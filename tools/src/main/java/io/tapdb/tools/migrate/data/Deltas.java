// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate.data;

import static io.tapdb.tools.migrate.side.Bsons.fields;
import static io.tapdb.tools.migrate.side.Bsons.number;
import static io.tapdb.tools.migrate.side.Bsons.part;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import io.tapdb.tools.migrate.side.Bsons;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * Applies an update as the oplog has it, with the same bytes as a result as at the origin.
 *
 * <p>A copied document may be newer than the update. So, unlike on a node, what does not fit is
 * passed over: a later update overwrites that place.
 */
final class Deltas {
  private Deltas() {}

  static Doc apply(Doc before, Doc update) {
    if (update.has("diff")) {
      return document(before, part(update, "diff"));
    }
    // MongoDB 4.4 logs paths
    Value result = Value.of(before);
    for (String path : fields(part(update, "$unset")).keySet()) {
      result = set(result, path, Value.MISSING);
    }
    for (Map.Entry<String, Value> each : fields(part(update, "$set")).entrySet()) {
      result = set(result, each.getKey(), each.getValue());
    }
    return result.doc();
  }

  /** Whether applying it to a newer document can leave the fields in another order. */
  static boolean needsExactBase(Doc update) {
    return update.has("$unset");
  }

  private static Doc document(Doc before, Doc diff) {
    Map<String, Value> sections = fields(diff);
    Map<String, Value> removed = fields(part(diff, "d"));
    Map<String, Value> updated = fields(part(diff, "u"));
    Map<String, Value> appended = fields(part(diff, "i"));
    DocWriter after = new DocWriter(before.length() + diff.length());
    FieldCursor field = before.fields();
    while (field.next()) {
      String name = field.name();
      Value nested = sections.remove("s" + name);
      if (updated.containsKey(name)) {
        after.put(field, updated.remove(name));
      } else if (nested != null) {
        after.put(field, nested(field.value(), nested.doc()));
      } else if (removed.remove(name) == null && !appended.containsKey(name)) {
        after.copy(field);
      }
    }
    updated.forEach(after::put);
    appended.forEach(after::put);
    return after.build();
  }

  private static Value nested(Value before, Doc diff) {
    if (diff.has("a")) {
      return before.isArray() ? array(before.doc(), diff) : before;
    }
    return before.isDocument() ? Value.of(document(before.doc(), diff)) : before;
  }

  private static Value array(Doc before, Doc diff) {
    List<Value> elements = new ArrayList<>(before.values());
    if (diff.has("l")) {
      int length = (int) number(diff, "l");
      pad(elements, length);
      elements.subList(length, elements.size()).clear();
    }
    fields(diff.without("a", "l"))
        .forEach(
            (name, change) -> {
              int index = Integer.parseInt(name.substring(1));
              pad(elements, index + 1);
              elements.set(
                  index, name.startsWith("u") ? change : nested(elements.get(index), change.doc()));
            });
    return Value.arrayOf(elements);
  }

  private static void pad(List<Value> elements, int length) {
    elements.addAll(Collections.nCopies(Math.max(0, length - elements.size()), Value.NULL));
  }

  /** Sets what is below a dotted path, or removes it for a missing value. */
  private static Value set(Value in, String path, Value value) {
    String[] steps = path.split("\\.", 2);
    UnaryOperator<Value> change = old -> steps.length == 1 ? value : set(old, steps[1], value);
    if (in.isDocument() || (in.isMissing() && !value.isMissing())) {
      Map<String, Value> fields = fields(in.isMissing() ? Doc.EMPTY : in.doc());
      fields.put(steps[0], change.apply(fields.getOrDefault(steps[0], Value.MISSING)));
      return Value.of(Bsons.of(fields));
    }
    int index = FieldPath.arrayIndex(steps[0]);
    if (!in.isArray() || index < 0) {
      return in;
    }
    List<Value> elements = new ArrayList<>(in.doc().values());
    Value changed = change.apply(index < elements.size() ? elements.get(index) : Value.MISSING);
    if (index < elements.size() || !changed.isMissing()) {
      pad(elements, index + 1);
      elements.set(index, changed.isMissing() ? Value.NULL : changed);
    }
    return Value.arrayOf(elements);
  }
}
