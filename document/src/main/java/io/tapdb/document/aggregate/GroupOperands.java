// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.batch.Batch;
import io.tapdb.document.batch.ValueVector;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.expression.Variables;
import java.util.List;
import java.util.Set;

/** What the accumulators of a group read of a batch. */
final class GroupOperands {
  private final Batch batch;
  private final ValueVector[] values;

  /** The fields for the accumulators that read documents; null if there are none such. */
  private final Set<String> fields;

  private final long documentBytes;

  /** Evaluates the expressions of the accumulators. */
  GroupOperands(List<Accumulator> accumulators, Batch batch, Variables variables) {
    this.batch = batch;
    this.values = new ValueVector[accumulators.size()];
    Dependencies read = null;
    for (int i = 0; i < values.length; i++) {
      Accumulator accumulator = accumulators.get(i);
      if (accumulator.expression() == null) {
        read = read == null ? new Dependencies(variables.meter()) : read;
        accumulator.addDependencies(read);
      } else {
        values[i] = accumulator.expression().evaluateAll(batch, variables);
      }
    }
    fields = read == null ? null : read.fields();
    // now, since reading a field may give the batch up, which a commit cannot
    documentBytes =
        fields == null
            ? 0
            : fields.stream()
                .mapToLong(name -> batch.values(FieldPath.of(name)).valueBytes())
                .sum();
  }

  /** The size of all that an accumulator reads. */
  long bytesFor(int accumulator) {
    return values[accumulator] == null ? documentBytes : values[accumulator].valueBytes();
  }

  int size() {
    return batch.size();
  }

  /** The values for an accumulator; null if it reads documents. */
  ValueVector values(int accumulator) {
    return values[accumulator];
  }

  /** A row for those accumulators; null if there are none. */
  Doc document(int row) {
    return fields == null ? null : batch.document(row, fields);
  }
}
