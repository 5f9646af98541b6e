// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.ParseContext;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.Filters;
import java.util.List;
import java.util.function.Consumer;

/** The values of the local field of a join; an array counts as its elements. */
final class LocalValues {
  private LocalValues() {}

  static void collect(Doc document, FieldPath path, Consumer<Value> into) {
    Value value = document.get(path.first());
    if (path.isLast()) {
      leaf(value, into);
    } else if (value.isDocument()) {
      collect(value.doc(), path.rest(), into);
    } else if (value.isArray()) {
      array(value.doc(), path.rest(), into);
    }
  }

  /** Passes on a value, or the elements of an array. */
  static void leaf(Value value, Consumer<Value> into) {
    if (!value.isArray()) {
      if (!value.isMissing()) {
        into.accept(value);
      }
      return;
    }
    FieldCursor element = value.doc().fields();
    while (element.next()) {
      into.accept(element.value());
    }
  }

  private static void array(Doc array, FieldPath path, Consumer<Value> into) {
    int index = FieldPath.arrayIndex(path.first());
    FieldCursor element = array.fields();
    for (int i = 0; element.next(); i++) {
      Value value = element.value();
      if (value.isDocument()) {
        collect(value.doc(), path, into);
      }
      if (i == index) {
        picked(value, path, into);
      }
    }
  }

  private static void picked(Value value, FieldPath path, Consumer<Value> into) {
    if (path.isLast()) {
      leaf(value, into);
    } else if (value.isDocument()) {
      collect(value.doc(), path.rest(), into);
    } else if (value.isArray()) {
      array(value.doc(), path.rest(), into);
    }
  }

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
    return Filters.parse(filter.build(), context);
  }
}
