// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.ExpressionText;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Writes a parsed filter so that it can be parsed again apart from its request: with the variables
 * that it may read, and in little space. Long lists of values are cut.
 */
public final class FilterExample {
  private static final int MAX_BYTES = 8 << 10;
  private static final int MAX_VALUE_BYTES = MAX_BYTES / 4;

  private final DocWriter text = new DocWriter();
  private final Map<String, Value> variables = new TreeMap<>();

  private FilterExample() {}

  /** The fields {@code filter} and {@code let} of a find; null if they would be too large. */
  public static Doc of(Filter filter) {
    FilterExample example = new FilterExample();
    example.text.open("filter");
    return example.write(filter) ? example.withVariables() : null;
  }

  private Doc withVariables() {
    text.close().open("let");
    variables.forEach(
        (name, value) -> {
          if (value.isMissing()) {
            text.put(name, "$$REMOVE");
          } else if (value.length() <= MAX_VALUE_BYTES && text.size() <= MAX_BYTES) {
            text.open(name).put("$literal", value).close();
          }
        });
    return text.close().build();
  }

  /** Returns whether the filter fits. */
  private boolean write(Filter filter) {
    switch (filter) {
      case LogicalFilter logical -> {
        return logical.children().isEmpty() || write(logical.operator(), logical.children());
      }
      case Not not -> {
        return write("$nor", not.children());
      }
      case PathFilter leaf -> {
        if (leaf.argument().length() > MAX_VALUE_BYTES) {
          return leaf.operator().equals("$in") && writeBeginning(leaf);
        }
      }
      // no index serves a script, and whoever plans the example must not run it
      case WhereFilter where -> {
        return true;
      }
      case ExpressionFilter expression -> {
        if (ExpressionText.hasScript(expression.text())) {
          return true;
        }
        if (expression.text().length() > MAX_BYTES) {
          return false;
        }
        variables.putAll(expression.variables());
      }
      case FieldComparison comparison -> variables.putAll(comparison.variables());
      default -> {}
    }
    filter.describe(text);
    return text.size() <= MAX_BYTES;
  }

  private boolean write(String operator, List<Filter> children) {
    text.openArray(operator);
    for (Filter child : children) {
      text.addOpen();
      if (!write(child)) {
        return false;
      }
      text.close();
    }
    text.close();
    return true;
  }

  private boolean writeBeginning(PathFilter list) {
    text.open(list.path().text()).openArray(list.isNegated() ? "$nin" : "$in");
    int end = text.size() + MAX_VALUE_BYTES;
    FieldCursor element = list.argument().doc().fields();
    while (element.next() && text.size() + element.value().length() <= end) {
      text.add(element.value());
    }
    return text.close().close().size() <= MAX_BYTES;
  }
}
