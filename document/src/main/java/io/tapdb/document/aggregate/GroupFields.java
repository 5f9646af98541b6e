// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.MemoryClaim;
import io.tapdb.document.Operation;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.expression.ParseContext;
import io.tapdb.document.expression.ValueLimits;
import io.tapdb.document.expression.Variables;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;

/** The parsed accumulator fields of {@code $group}; builds the resulting documents. */
final class GroupFields {

  private final Set<String> names = new LinkedHashSet<>();
  private final List<Accumulator> accumulators = new ArrayList<>();

  /** The running state of each accumulator, for one group. */
  final class Folds {
    private final Accumulator.Fold[] folds;

    private Folds(IntFunction<Accumulator.Fold> start) {
      this.folds = new Accumulator.Fold[accumulators.size()];
      Arrays.setAll(folds, start);
    }

    /** Adds a row; returns the growth in bytes of the memory held. */
    long add(Doc row, Variables variables, Operation operation) {
      long grown = 0;
      for (Accumulator.Fold fold : folds) {
        grown += fold.add(row, variables);
        reserveIfLarge(grown, operation);
      }
      return grown;
    }

    /**
     * Reserves memory for the growth so far. The caller charges the total only after the last
     * accumulator, and by then each of them may have copied a large row.
     */
    static void reserveIfLarge(long grown, Operation operation) {
      if (grown >= MemoryClaim.STEP_BYTES) {
        operation.memory().growReusable(grown, "the accumulators of a group");
      }
    }

    Doc document(Value id, Operation operation) {
      try (MemoryClaim claim = new MemoryClaim(operation)) {
        return document(id, claim);
      }
    }

    private Doc document(Value id, MemoryClaim claim) {
      DocWriter writer = new DocWriter(64);
      writer.put("_id", ValueLimits.checkNesting(id));
      int i = 0;
      for (String name : names) {
        Value result = folds[i++].result();
        ValueLimits.checkBytes((long) writer.size() + result.length());
        claim.resizeForBuffer((long) writer.size() + result.length());
        // every group has all fields, so a missing result becomes null
        writer.put(name, result.isMissing() ? Value.NULL : ValueLimits.checkNesting(result));
      }
      return writer.build();
    }
  }

  Folds start() {
    return new Folds(i -> accumulators.get(i).start());
  }

  Folds start(Value key, Variables variables) {
    return new Folds(i -> accumulators.get(i).start(key, variables));
  }

  /** Goes on with a fold for each of its {@link #accumulators}. */
  Folds resume(IntFunction<Accumulator.Fold> folds) {
    return new Folds(folds);
  }

  List<Accumulator> accumulators() {
    return accumulators;
  }

  void add(String name, Value specification, ParseContext context) {
    if (!specification.isDocument()
        || specification.doc().isEmpty()
        || !specification.doc().firstName().startsWith("$")) {
      throw new TapdbException(
          QueryErrorCode.GROUP_FIELD_NOT_OBJECT,
          "The field '" + name + "' must be an accumulator object");
    }
    if (name.indexOf('.') >= 0) {
      throw new TapdbException(
          QueryErrorCode.GROUP_FIELD_WITH_DOT, "The field name '" + name + "' cannot contain '.'");
    }
    if (name.startsWith("$")) {
      throw new TapdbException(
          QueryErrorCode.GROUP_FIELD_WITH_DOLLAR,
          "The field name '" + name + "' cannot be an operator name");
    }
    if (names.contains(name)) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE, "duplicate field name '" + name + "' in a group");
    }

    Doc accumulator = specification.doc();
    if (accumulator.size() != 1) {
      throw new TapdbException(
          QueryErrorCode.GROUP_FIELD_TWO_ACCUMULATORS,
          "The field '" + name + "' must specify one accumulator");
    }
    FieldCursor field = accumulator.fields();
    field.next();
    Value operand = Accumulators.operand(field.name(), field.value());
    Accumulators.Parser parser = Accumulators.BY_NAME.get(field.name());
    if (parser == null) {
      throw new TapdbException(
          QueryErrorCode.UNKNOWN_ACCUMULATOR, "unknown group operator '" + field.name() + "'");
    }
    names.add(name);
    accumulators.add(parser.parse(operand, context));
  }

  boolean isEmpty() {
    return names.isEmpty();
  }

  void addDependencies(Dependencies needed) {
    accumulators.forEach(accumulator -> accumulator.addDependencies(needed));
  }
}
