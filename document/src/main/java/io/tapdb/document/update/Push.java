// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.update;

import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocEdits;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.bson.ValueSummary;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The operator {@code $push}: inserts values into an array, then sorts it, then slices it.
 *
 * <p>Without {@code $position}, {@code $sort} and {@code $slice} the values are appended and the
 * existing elements copied as one range.
 */
final class Push extends Modifier {
  /** The modifiers other than {@code $each}; null when not given. */
  record Clauses(Long position, Comparator<Value> sort, Long slice) {
    static final Clauses NONE = new Clauses(null, null, null);
  }

  private static final int ELEMENT_BYTES = 40;

  private final List<Value> added;
  private final Clauses clauses;
  private final int nesting;

  Push(List<Value> added, Clauses clauses) {
    this.added = List.copyOf(added);
    this.clauses = clauses;
    this.nesting = Elements.nesting(added);
  }

  static Modifier parse(Operand operand) {
    return operand.value().isDocument() && operand.value().doc().has(PushParser.EACH)
        ? PushParser.parse(operand)
        : new Push(List.of(operand.value()), Clauses.NONE);
  }

  @Override
  Value apply(Value old, UpdateRun run) {
    run.meter().pass(added.size());
    if (!old.isMissing() && !old.isArray()) {
      throw Operand.bad(
          "The field '"
              + run.path()
              + "' must be an array but is of type "
              + BsonTypes.name(old.type())
              + " in document "
              + ValueSummary.identity(run.root()));
    }
    if (old.isMissing()) {
      return rebuilt(new ArrayList<>(), 64);
    }
    if (clauses.equals(Clauses.NONE)) {
      return appended(old);
    }
    run.borrow((long) ELEMENT_BYTES * old.doc().size() + old.length());
    return rebuilt(old.doc().values(), old.length());
  }

  @Override
  boolean rewrites(Value old) {
    return !added.isEmpty() || (clauses.sort() != null && old.isArray() && !old.doc().isEmpty());
  }

  @Override
  boolean hasAppended(Doc before, Doc after) {
    return !before.isEmpty()
        && clauses.sort() == null
        && (clauses.position() == null || clauses.position() > before.size())
        && (clauses.slice() == null || after.size() == before.size() + added.size());
  }

  private Value appended(Value old) {
    if (added.isEmpty()) {
      return old;
    }
    DocEdits edits = new DocEdits(old.doc());
    int index = old.doc().size();
    for (Value value : added) {
      edits.appendElement(index++, value);
    }
    return Value.array(edits.build());
  }

  private Value rebuilt(List<Value> elements, int expectedBytes) {
    elements.addAll(place(elements.size()), added);
    if (clauses.sort() != null) {
      elements.sort(clauses.sort());
    }
    DocWriter writer = DocWriter.array(expectedBytes, 0);
    for (Value element : sliced(elements)) {
      writer.add(element);
    }
    return writer.buildArray();
  }

  /** The index of the first inserted value; {@code $position} counts from the end when negative. */
  private int place(int size) {
    Long position = clauses.position();
    if (position == null || position >= size) {
      return size;
    }
    return (int) (position >= 0 ? position : Math.max(0, size + position));
  }

  private List<Value> sliced(List<Value> elements) {
    Long slice = clauses.slice();
    int size = elements.size();
    if (slice == null || slice >= size || -size >= slice) {
      return elements;
    }
    int keep = slice.intValue();
    return keep >= 0 ? elements.subList(0, keep) : elements.subList(size + keep, size);
  }

  @Override
  int nesting(Value now) {
    return nesting;
  }
}
