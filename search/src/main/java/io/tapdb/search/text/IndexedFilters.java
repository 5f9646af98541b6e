// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text;

import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.document.filter.PathFilter;
import io.tapdb.document.search.text.Operator;
import io.tapdb.document.search.text.ValueKind;
import io.tapdb.search.text.field.Scale;
import io.tapdb.search.text.query.Fields;
import io.tapdb.search.text.query.ValueQueries;
import io.tapdb.search.vector.FilterPaths;
import java.util.List;
import org.apache.lucene.search.Query;

/** Answers the conditions of a filter of {@code $vectorSearch} from the fields of the index. */
record IndexedFilters(Fields fields) implements FilterPaths {
  /** From here on, one double stands for several integers. */
  private static final double FIRST_ROUNDED = 0x1p53;

  @Override
  public Query find(PathFilter test) {
    String path = test.path().text();
    Value operand = test.argument();
    List<Value> values = test.operator().equals("$in") ? operand.doc().values() : List.of(operand);
    if (!fields.level().names(path)
        || values.isEmpty()
        || !areIndexed(values)
        || areRounded(path, values)) {
      return null;
    }
    ValueQueries queries = new ValueQueries(fields, () -> {});
    return switch (test.operator()) {
      case "$eq", "$in" -> queries.anyValue(path, values);
      case "$gt" -> queries.between(path, new Operator.Bound(operand, false), null);
      case "$gte" -> queries.between(path, new Operator.Bound(operand, true), null);
      case "$lt" -> queries.between(path, null, new Operator.Bound(operand, false));
      case "$lte" -> queries.between(path, null, new Operator.Bound(operand, true));
      default -> null;
    };
  }

  private boolean areRounded(String path, List<Value> values) {
    Fields.Column column = fields.column(path, ValueKind.NUMBER);
    return column != null
        && column.scale() == Scale.DOUBLES
        && values.stream()
            .anyMatch(
                value -> value.isNumber() && Math.abs(Numbers.toDouble(value)) >= FIRST_ROUNDED);
  }

  /** In a filter, a null also stands for a missing field, which the index does not know. */
  private static boolean areIndexed(List<Value> values) {
    ValueKind kind = ValueKind.of(values.getFirst());
    return kind != ValueKind.OTHER && kind != ValueKind.NULL && values.stream().allMatch(kind::has);
  }
}
