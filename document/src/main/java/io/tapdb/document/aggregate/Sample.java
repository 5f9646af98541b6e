// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.Rows;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.KeyWriter;
import io.tapdb.document.bson.Metadata;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.sort.KeyedDoc;
import io.tapdb.document.sort.Sorter;
import java.util.List;

/** {@code $sample}: a uniform random sample of the rows. */
record Sample(long size) implements Stage {
  static Stage parse(Value specification, PipelineContext context) {
    if (!specification.isDocument()) {
      throw new TapdbException(
          AnyErrorCode.of(28745), "the $sample stage specification must be an object");
    }
    Value size = null;
    FieldCursor option = specification.doc().fields();
    while (option.next()) {
      if (!option.nameIs("size")) {
        throw new TapdbException(
            AnyErrorCode.of(28748), "unrecognized option to $sample: " + option.name());
      }
      size = option.value();
      if (!size.isNumber()) {
        throw new TapdbException(
            AnyErrorCode.of(28746), "size argument to $sample must be a number");
      }
    }
    if (size == null) {
      throw new TapdbException(AnyErrorCode.of(28749), "$sample stage must specify a size");
    }

    // MongoDB takes NaN for 0, which empties the target of a later $out
    if (!(Numbers.toDouble(size) >= 0)) {
      throw new TapdbException(
          QueryErrorCode.SAMPLE_SIZE_NEGATIVE, "size argument to $sample must be 0 or more");
    }
    return new Sample(Numbers.toOption(size));
  }

  @Override
  public Rows apply(Rows input, StageContext context) {
    return new BlockingRows(input, context.operation()) {
      @Override
      Rows consume() {
        if (size == 0) {
          return new ListRows(List.of());
        }
        // the first rows in a random order
        try (Sorter sorter = context.sorter(size)) {
          for (Doc row = pull(); row != null; row = pull()) {
            Value random = Value.of(context.random().nextDouble());
            byte[] key = new KeyWriter().add(random, true).toByteArray();
            sorter.add(new KeyedDoc(key, Metadata.RAND_VAL.attach(row, random)));
          }
          return sorter.sorted();
        }
      }
    };
  }

  @Override
  public boolean addDependencies(Dependencies needed) {
    return false;
  }

  @Override
  public Doc describe() {
    return new DocWriter().open("$sample").put("size", size).close().build();
  }
}
