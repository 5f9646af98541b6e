// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.Operation;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.QueryPaths;
import io.tapdb.document.Rows;
import io.tapdb.document.TapdbException;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.batch.BatchSink;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocEdits;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.FieldNameTable;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Metadata;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.expression.ValueLimits;
import java.util.Set;
import java.util.function.Supplier;

/** {@code $unwind}: one row per element of an array. */
record Unwind(Value specification, FieldPath path, FieldPath indexPath, boolean preserve)
    implements Stage {
  /** Up to this size, copying the other fields for each element costs less than sharing them. */
  private static final int WIDE_BYTES = 2048;

  /** From so many rows on it pays to find out which fields are needed. */
  static final int MANY_ROWS = 100;

  static Stage parse(Value specification, PipelineContext context) {
    if (specification.isString()) {
      return new Unwind(specification, path(specification), null, false);
    }
    if (!specification.isDocument()) {
      throw new TapdbException(
          QueryErrorCode.UNWIND_FORM,
          "expected either a string or an object as specification for $unwind stage, got "
              + BsonTypes.name(specification.type()));
    }
    FieldPath path = null;
    FieldPath indexPath = null;
    boolean preserve = false;
    FieldCursor option = specification.doc().fields();
    while (option.next()) {
      switch (option.name()) {
        case "path" -> path = path(option.value());
        case "includeArrayIndex" -> indexPath = indexPath(option.value());
        case "preserveNullAndEmptyArrays" -> preserve = flag(option.value());
        default ->
            throw new TapdbException(
                AnyErrorCode.of(28811), "unrecognized option to $unwind stage: " + option.name());
      }
    }
    if (path == null) {
      throw noPath();
    }
    return new Unwind(specification, path, indexPath, preserve);
  }

  private static TapdbException noPath() {
    return new TapdbException(AnyErrorCode.of(28812), "no path specified to $unwind stage");
  }

  private static FieldPath path(Value value) {
    if (!value.isString()) {
      throw new TapdbException(
          AnyErrorCode.of(28808),
          "expected a string as the path for $unwind stage, got " + BsonTypes.name(value.type()));
    }
    String text = value.string();
    if (text.isEmpty()) {
      throw noPath();
    }
    if (text.indexOf('\0') >= 0) {
      throw new TapdbException(
          AnyErrorCode.of(16419), "the path of $unwind must not have a null character");
    }
    if (!text.startsWith("$")) {
      throw new TapdbException(
          AnyErrorCode.of(28818),
          "path option to $unwind stage should be prefixed with a '$': " + text);
    }
    return QueryPaths.parse(text.substring(1));
  }

  private static FieldPath indexPath(Value value) {
    if (!value.isString() || value.string().isEmpty()) {
      throw new TapdbException(
          AnyErrorCode.of(28810),
          "expected a non-empty string for the includeArrayIndex option to $unwind stage, got "
              + value);
    }
    if (value.string().startsWith("$")) {
      throw new TapdbException(
          QueryErrorCode.UNWIND_INDEX_WITH_DOLLAR,
          "includeArrayIndex option to $unwind stage should not be prefixed with a '$': "
              + value.string());
    }
    return QueryPaths.parse(value.string());
  }

  private static boolean flag(Value value) {
    if (value.type() != BsonTypes.BOOLEAN) {
      throw new TapdbException(
          AnyErrorCode.of(28809),
          "expected a boolean for the preserveNullAndEmptyArrays option to $unwind stage, got "
              + BsonTypes.name(value.type()));
    }
    return value.bool();
  }

  @Override
  public Rows apply(Rows input, StageContext context) {
    return new Unwound(input, context.operation(), null);
  }

  /** The same, free to leave out the fields that neither this nor a later stage needs. */
  Rows apply(Rows input, StageContext context, Supplier<Dependencies> needed) {
    return new Unwound(input, context.operation(), needed);
  }

  private final class Unwound extends PassingRows {
    private final WorkMeter meter;
    private final Supplier<Dependencies> needed;
    private long arrays;

    /** The only fields that results need, or null. */
    private FieldNameTable kept;

    private Doc row;
    private FieldCursor elements;

    /** The array's field if results have nothing else; or null. */
    private FieldCursor alone;

    /** The first result of a wide row, whose other fields the later results share; or null. */
    private Doc shared;

    /** The fields of that result that differ from element to element. */
    private Doc changing;

    private long index;

    Unwound(Rows input, Operation operation, Supplier<Dependencies> needed) {
      super(input, operation);
      this.meter = operation.meter();
      this.needed = needed;
    }

    @Override
    BatchSink before(BatchSink next) {
      if (!path.isLast() || indexPath != null) {
        return null;
      }
      return next.behind(
          "$unwind",
          union(next.fields(), Set.of(path.first())),
          batch -> {
            UnwoundBatch unwound = UnwoundBatch.of(batch, path, preserve);
            BatchSink.Prepared prepared = next.prepare(unwound);
            return () -> unwound.parentsOf(prepared.commit());
          });
    }

    @Override
    public Doc next() {
      while (true) {
        if (elements != null) {
          if (elements.next()) {
            step();
            return unwound(elements.value());
          }
          elements = null;
          alone = null;
          shared = null;
          changing = null;
          row = null;
          memory().close();
        }
        row = pull();
        if (row == null) {
          return null;
        }
        Value value = path.valueIn(row);
        if (value.isArray() && !value.doc().isEmpty()) {
          row = narrowed(row);
          memory().resize(row.length());
          alone = onlyField(row);
          elements = (alone == null ? path.valueIn(row) : alone.value()).doc().fields();
          index = 0;
        } else if (value.isArray()) {
          if (preserve) {
            return withoutElements(row);
          }
        } else if (preserve || !value.isNullish()) {
          return indexed(row, Value.NULL);
        }
      }
    }

    private Doc narrowed(Doc whole) {
      if (++arrays == MANY_ROWS && needed != null) {
        kept = topFields(needed.get());
      }
      if (kept == null || Metadata.isOn(whole)) {
        return whole.compact();
      }
      DocWriter narrow = new DocWriter();
      FieldCursor field = whole.fields();
      while (field.next()) {
        if (kept.find(field) >= 0) {
          narrow.copy(field);
        }
      }
      return narrow.build();
    }

    private FieldCursor onlyField(Doc of) {
      FieldCursor first = of.fields();
      boolean plain = path.isLast() && indexPath == null && !Metadata.isOn(of);
      return plain && first.next() && first.elementEnd() == of.offset() + of.length() - 1
          ? first
          : null;
    }

    private FieldNameTable topFields(Dependencies read) {
      read.paths().forEach(each -> meter.pass(each.length()));
      return read.isWhole()
          ? null
          : new FieldNameTable(
              read.paths().stream().map(each -> each.split("[.]", 2)[0]).distinct().toList());
    }

    private Doc unwound(Value element) {
      Doc result;
      if (alone != null) {
        result = DocEdits.only(alone, element);
      } else if (shared == null) {
        result = withElement(row, element, index);
      } else {
        result = shared.patched(withElement(changing, element, index));
        ValueLimits.checkBytes(result.length());
      }
      if (index++ == 0 && !Metadata.isOn(row) && result.length() - element.length() > WIDE_BYTES) {
        memory().resize((long) row.length() + result.length());
        shared = result;
        changing = changingFields(result);
      }
      meter.pass(result.length());
      return result;
    }
  }

  /** Whether a row without elements is passed on. */
  boolean preserves() {
    return preserve;
  }

  /** The output for one element of a row's array. */
  Doc withElement(Doc row, Value element, long index) {
    return indexed(FieldEdit.set(row, path, element), Value.of(index));
  }

  /** The output for a row whose array is empty, if that is preserved. */
  Doc withoutElements(Doc row) {
    return indexed(FieldEdit.set(row, path, Value.MISSING), Value.NULL);
  }

  private Doc changingFields(Doc result) {
    // copied with the bytes of their names, which need not be UTF-8
    DocWriter fields = new DocWriter();
    FieldCursor field = result.fields();
    while (field.next()) {
      if (field.nameIs(path.first()) || (indexPath != null && field.nameIs(indexPath.first()))) {
        fields.copy(field);
      }
    }
    return fields.build();
  }

  private Doc indexed(Doc row, Value index) {
    return indexPath == null ? row : FieldEdit.set(row, indexPath, index);
  }

  @Override
  public boolean addDependencies(Dependencies needed) {
    needed.add(path.text());
    return false;
  }

  @Override
  public boolean keeps(String other) {
    FieldPath kept = FieldPath.of(other);
    // an index in a.b replaces an array in a, and so changes a.c too
    return !kept.overlaps(path) && (indexPath == null || !kept.first().equals(indexPath.first()));
  }

  @Override
  public Doc describe() {
    return new DocWriter().put("$unwind", specification).build();
  }
}
