// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import java.util.ArrayList;
import java.util.List;

/** The arguments of {@code $all} and {@code $elemMatch}. */
final class ArrayArguments {
  private ArrayArguments() {}

  static ValueMatcher all(Value argument, FilterParser parser) {
    if (!argument.isArray()) {
      throw LeafOperators.bad("$all needs an array");
    }
    List<ValueMatcher> tests = new ArrayList<>();
    FieldCursor element = argument.doc().fields();
    boolean elementwise = false;
    for (int i = 0; element.next(); i++) {
      Value value = element.value();
      parser.meter().pass(value.length());
      boolean match = value.isDocument() && "$elemMatch".equals(value.doc().firstName());
      elementwise |= i == 0 && match;
      if (elementwise) {
        if (!match) {
          throw LeafOperators.bad("$all/$elemMatch has to be consistent");
        }
        tests.add(elemMatch(value.doc().get("$elemMatch"), parser));
      } else {
        tests.add(oneOfAll(value, parser));
      }
    }
    if (tests.size() > ManyEqualities.FEW) {
      parser.context().cost().add((long) ManyEqualities.BYTES_PER_VALUE * tests.size());
    }
    // an empty $all matches nothing
    return tests.isEmpty()
        ? new InList(argument, List.of(), List.of(), parser)
        : new AllOfMatcher(tests, parser.meter());
  }

  private static ValueMatcher oneOfAll(Value value, FilterParser parser) {
    if (value.type() == BsonTypes.REGEX) {
      return RegexArguments.literal(value, parser);
    }
    if (value.isDocument() && LeafOperators.BY_NAME.containsKey(firstName(value.doc()))) {
      throw LeafOperators.bad("no $ expressions in $all");
    }
    return LeafOperators.equality(value, parser);
  }

  private static String firstName(Doc document) {
    String first = document.firstName();
    return first == null ? "" : first;
  }

  static ValueMatcher elemMatch(Value argument, FilterParser parser) {
    if (!argument.isDocument()) {
      throw LeafOperators.bad("$elemMatch needs an Object");
    }
    Doc document = argument.doc();
    FilterParser inside = parser.forElements();
    String first = firstName(document);
    boolean operators = first.startsWith("$") && !TopLevelOperators.BY_NAME.containsKey(first);
    return operators
        ? new ElemMatchValue(argument, inside.operators(document), parser.meter())
        : new ElemMatchObject(argument, inside.document(document), parser.meter());
  }
}
