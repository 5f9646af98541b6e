// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.ParseContext;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.Filters;
import java.util.List;

/** Turns the values of the local field of a join into a filter. */
final class LocalValues {
  private LocalValues() {}

  /** The filter for documents whose foreign field equals one of the values. */
  static Filter matching(FieldPath foreignField, List<Value> values, ParseContext context) {
    DocWriter filter = new DocWriter();
    filter.openArray("$or");
    DocWriter plain = DocWriter.array();
    for (Value value : values) {
      // filters do not accept undefined; $in would match strings against a regular expression, and
      // refuses a document that looks like operators
      if (value.type() == BsonTypes.REGEX || Filters.isOperators(value)) {
        filter.addOpen().open(foreignField.text()).put("$eq", value).close().close();
      } else {
        plain.add(value.type() == BsonTypes.UNDEFINED ? Value.NULL : value);
      }
    }
    filter.addOpen().open(foreignField.text()).put("$in", plain.buildArray()).close().close();
    filter.close();
    return Filters.parse(filter.build(), context.apart());
  }
}
