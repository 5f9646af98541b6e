// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.update;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import java.util.function.Predicate;

/**
 * The filter that {@code $[name]} refers to.
 *
 * <p>A filter such as {@code {"name.grade": {$gt: 5}}} is evaluated on the document {@code {name:
 * element}}.
 */
record ArrayFilter(String name, Predicate<Doc> condition) {
  /** Matches all elements: {@code $[]}. */
  static final ArrayFilter ALL = new ArrayFilter("", document -> true);

  boolean matches(Value element) {
    return this == ALL
        || condition.test(
            new DocWriter(element.length() + name.length() + 7).put(name, element).build());
  }

  /** The part of a path that refers to this filter. */
  String part() {
    return "$[" + name + "]";
  }
}
