// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.projection;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.QueryPaths;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.ExpressionParser;
import io.tapdb.document.expression.ParseContext;

/** The parser of {@code $addFields}: every value is an expression, including numbers. */
final class AddFieldsParser {
  private final ParseContext context;
  private final ProjectionNode root = new ProjectionNode();

  AddFieldsParser(ParseContext context) {
    this.context = context;
  }

  Projection projection(Doc specification) {
    fields("", specification);
    root.finish(false);
    return new Projection(root, new SliceProjection(), null, context.operation());
  }

  private void fields(String prefix, Doc specification) {
    FieldCursor field = specification.fields();
    while (field.next()) {
      String name = field.name();
      Value value = field.value();
      context.operation().meter().count(prefix.length() + name.length() + 32L);
      context.cost().addRepeated(prefix, 1);
      FieldPath path = QueryPaths.parse(prefix + name);

      String first = value.isDocument() ? value.doc().firstName() : null;
      if (first == null || first.startsWith("$")) {
        add(path, value);
      } else {
        fields(prefix + name + '.', value.doc());
      }
    }
  }

  /** These mistakes have other codes here than in a projection. */
  private void add(FieldPath path, Value value) {
    if (value.isDocument() && value.doc().size() > 1) {
      throw new TapdbException(
          AnyErrorCode.of(40181),
          "the expression of '" + path.text() + "' must have exactly one field");
    }
    ProjectionItem item = new ProjectionItem.Computed(ExpressionParser.parse(value, context));
    try {
      root.add(path, item);
    } catch (TapdbException collision) {
      throw new TapdbException(AnyErrorCode.of(40176), collision.getMessage());
    }
  }
}
