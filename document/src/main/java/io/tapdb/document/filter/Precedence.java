// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import io.tapdb.document.WorkMeter;
import java.util.List;

/**
 * Which of several conditions gives its {@link ArrayPosition}: the last in MongoDB's order of
 * conditions, which is by operator, then by path, then by the conditions inside.
 */
record Precedence(int rank, String path, List<Precedence> inner) implements Comparable<Precedence> {
  private static final String OF_DOCUMENTS = "$elemMatch of documents";
  private static final List<String> OPERATORS =
      List.of(
          "$and",
          "$or",
          OF_DOCUMENTS,
          "$elemMatch",
          "$size",
          "$not",
          "$nor",
          "$eq",
          "$lte",
          "$lt",
          "$gt",
          "$gte",
          "$regex",
          "$mod",
          "$exists",
          "$in",
          "$bitsAllSet",
          "$bitsAllClear",
          "$bitsAnySet",
          "$bitsAnyClear",
          "$type",
          "$geoWithin",
          "$geoIntersects");

  private Precedence(String operator, String path, List<Precedence> inner) {
    this(OPERATORS.indexOf(operator), path, inner.stream().sorted().toList());
  }

  static Precedence of(Filter condition, WorkMeter meter) {
    meter.pass(0);
    if (condition instanceof PathFilter leaf) {
      return of(
          leaf.isNegated() ? new NotMatcher(leaf.test()) : leaf.test(), leaf.path().text(), meter);
    }
    String operator = condition instanceof LogicalFilter logical ? logical.operator() : "$not";
    return new Precedence(
        operator, "", condition.children().stream().map(each -> of(each, meter)).toList());
  }

  private static Precedence of(ValueMatcher test, String path, WorkMeter meter) {
    meter.pass(path.length());
    return switch (test) {
      case NotMatcher not -> new Precedence("$not", "", List.of(of(not.test(), path, meter)));
      case ElemMatchObject match ->
          new Precedence(OF_DOCUMENTS, path, List.of(of(match.filter(), meter)));
      case ElemMatchValue match -> new Precedence("$elemMatch", path, ofEach(match.test(), meter));
      default -> new Precedence(test.operator(), path, List.of());
    };
  }

  private static List<Precedence> ofEach(ValueMatcher test, WorkMeter meter) {
    List<ValueMatcher> tests = test instanceof AllOfMatcher all ? all.tests() : List.of(test);
    return tests.stream().map(each -> of(each, "", meter)).toList();
  }

  @Override
  public int compareTo(Precedence other) {
    int order = rank == other.rank ? path.compareTo(other.path) : Integer.compare(rank, other.rank);
    for (int i = 0; order == 0 && i < Math.min(inner.size(), other.inner.size()); i++) {
      order = inner.get(i).compareTo(other.inner.get(i));
    }
    return order == 0 ? Integer.compare(inner.size(), other.inner.size()) : order;
  }
}
