// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.search.text;

import io.tapdb.document.bson.Value;
import java.util.ArrayList;
import java.util.List;

/**
 * One element of an operator's {@code path}.
 *
 * @param multi the name of another analysis of the field, or null
 * @param wildcard whether a star in the name stands for any characters
 */
public record SearchPath(String name, String multi, boolean wildcard) {
  public static SearchPath of(String name) {
    return new SearchPath(name, null, false);
  }

  static List<SearchPath> parseAll(Spec spec) {
    List<SearchPath> paths = new ArrayList<>();
    for (Value path : spec.oneOrMore("path")) {
      if (paths.size() == Operator.MAX_CLAUSES) {
        throw spec.invalid("path", "has more than " + Operator.MAX_CLAUSES + " elements");
      }
      if (!path.isString() && !path.isDocument()) {
        throw spec.invalid("path", "must be a string, a document, or an array of those");
      }
      paths.add(
          path.isString()
              ? of(path.string())
              : Spec.of(path, spec.placeOf("path")).whole(SearchPath::parse));
    }
    return paths;
  }

  private static SearchPath parse(Spec spec) {
    if (spec.oneOf("value", "wildcard").equals("value")) {
      return new SearchPath(spec.text("value"), spec.text("multi", null), false);
    }
    if (spec.name("wildcard").contains("**")) {
      throw spec.invalid("wildcard", "cannot have two stars in a row");
    }
    return new SearchPath(spec.name("wildcard"), spec.text("multi", null), true);
  }

  /** Whether this path, which has a wildcard, stands for a field. */
  public boolean matches(String field) {
    int star = name.indexOf('*');
    if (star < 0 || !field.regionMatches(0, name, 0, star)) {
      return name.equals(field);
    }
    int at = star;
    for (int next = name.indexOf('*', star + 1); next >= 0; next = name.indexOf('*', star + 1)) {
      at = field.indexOf(name.substring(star + 1, next), at);
      if (at < 0) {
        return false;
      }
      at += next - star - 1;
      star = next;
    }
    return field.substring(at).endsWith(name.substring(star + 1));
  }
}
