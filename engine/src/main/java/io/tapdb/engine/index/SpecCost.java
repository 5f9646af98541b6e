// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.index;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.document.expression.ParseCost;
import java.util.List;
import java.util.function.Supplier;

/** The memory of the trees that the key pattern and the options of an index are parsed into. */
public final class SpecCost {
  /** Every member keeps them, and a secondary parses them while later entries wait. */
  private static final long MAX_BYTES = 32 << 20;

  private static final int SHORT_BYTES = 256;

  /** A short value is mostly a key pattern, which takes less than a filter of its length. */
  private static final long SHORT_FACTOR = 12;

  private SpecCost() {}

  /** About the most that those of a specification take; it need not be valid. */
  public static long of(Doc spec) {
    long bytes = 0;
    FieldCursor option = spec.fields();
    while (option.next()) {
      Value value = option.value();
      if (value.isDocument() && !option.nameIs(Collation.FIELD)) {
        bytes += ofPaths(value.doc(), 0, 0);
        bytes += value.length() < SHORT_BYTES ? SHORT_FACTOR * value.length() : ParseCost.of(value);
      }
    }
    return bytes;
  }

  /**
   * The same for a new index.
   *
   * @throws TapdbException if that is too much
   */
  public static long checked(Doc spec) {
    long bytes = of(spec);
    if (bytes > MAX_BYTES) {
      throw new TapdbException(
          ErrorCode.EXCEEDED_MEMORY_LIMIT,
          "the key and the options of this index need "
              + bytes
              + " bytes of memory, and the limit is "
              + MAX_BYTES
              + "; use fewer conditions or fields, or shorter paths");
    }
    return bytes;
  }

  /** Makes a call that parses these specifications, so that its operation can be interrupted. */
  public static <T> T parsing(List<Doc> specs, WorkMeter meter, Supplier<T> call) {
    return meter.call(specs.stream().mapToLong(SpecCost::of).sum(), call);
  }

  /** A nested field is kept with its whole path, and a text index keeps each beginning of that. */
  private static long ofPaths(Doc fields, long outerLength, long outerParts) {
    long bytes = 0;
    FieldCursor field = fields.fields();
    while (field.next()) {
      String name = field.name();
      long length = outerLength + name.length();
      long parts = outerParts + 1 + name.chars().filter(each -> each == '.').count();
      bytes +=
          field.value().isDocument()
              ? ofPaths(field.value().doc(), length + 1, parts)
              : length * parts;
    }
    return bytes;
  }
}
