// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.update;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocEdits;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.document.bson.ValueSummary;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The operator {@code $addToSet}: adds values to an array unless it contains them. */
final class AddToSet extends Modifier {
  private final List<Value> candidates = new ArrayList<>();
  private final NavigableMap<Value, Integer> places;
  private final int nesting;

  private AddToSet(List<Value> values, Operand operand) {
    places = new TreeMap<>(operand.options().order());
    for (Value value : values) {
      if (places.putIfAbsent(value, candidates.size()) == null) {
        candidates.add(value);
      }
    }
    nesting = Elements.nesting(candidates);
  }

  static Modifier parse(Operand operand) {
    FieldCursor first = operand.value().isDocument() ? operand.value().doc().fields() : null;
    if (first == null || !first.next() || !first.nameIs(PushParser.EACH)) {
      return new AddToSet(List.of(operand.value()), operand);
    }
    Value each = first.value();
    if (!each.isArray()) {
      throw new TapdbException(
          ErrorCode.TYPE_MISMATCH,
          "The argument to $each in $addToSet must be an array but it was of type "
              + BsonTypes.name(each.type()));
    }
    if (first.next()) {
      throw Operand.bad(
          "Found unexpected fields after $each in $addToSet: "
              + ValueSummary.value(operand.value()));
    }
    return new AddToSet(each.doc().values(), operand);
  }

  @Override
  Value apply(Value old, UpdateRun run) {
    if (old.isMissing()) {
      return added(Value.array(Doc.EMPTY), 0, new boolean[candidates.size()]);
    }
    if (!old.isArray()) {
      throw Operand.bad(
          "Cannot apply $addToSet to non-array field. Field named '"
              + run.lastPart()
              + "' has non-array type "
              + BsonTypes.name(old.type()));
    }
    run.meter().pass(candidates.size());
    boolean[] present = new boolean[candidates.size()];
    int count = 0;
    FieldCursor element = old.doc().fields();
    while (element.next()) {
      Integer place = places.get(element.value());
      if (place != null) {
        present[place] = true;
      }
      count++;
    }
    return added(old, count, present);
  }

  private Value added(Value array, int count, boolean[] present) {
    DocEdits edits = new DocEdits(array.doc());
    int index = count;
    for (int i = 0; i < present.length; i++) {
      if (!present[i]) {
        edits.appendElement(index++, candidates.get(i));
      }
    }
    return edits.isUnchanged() ? array : Value.array(edits.build());
  }

  @Override
  boolean hasAppended(Doc before, Doc after) {
    return true;
  }

  @Override
  int nesting(Value now) {
    return nesting;
  }
}
