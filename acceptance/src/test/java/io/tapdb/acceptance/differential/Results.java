// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.differential;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonNull;
import org.bson.BsonString;
import org.bson.BsonUndefined;
import org.bson.BsonValue;

/** Decides whether two replies to a request agree in all that does not depend on the plan. */
final class Results {
  /** Requests give this name to the result of a join, which has no order. */
  private static final String JOINED = "j";

  private static final Set<String> KEEP_ORDER = Set.of("$match", "$skip", "$limit", "$project");
  private static final Set<String> KEEP_NUMBER =
      Set.of("$sort", "$skip", "$limit", "$project", "$addFields", "$lookup", "$count");

  private final Query query;

  /** The sort that the results are in. */
  private BsonDocument order = new BsonDocument();

  private boolean hasTies = true;
  private boolean repeatsDocuments;
  private boolean hasFixedRows = true;
  private boolean hasFixedNumber = true;

  Results(Query query) {
    this.query = query;
    query.stages().forEach(stage -> follow(stage.getFirstKey(), stage.get(stage.getFirstKey())));
  }

  private void follow(String stage, BsonValue argument) {
    hasFixedNumber &= hasFixedRows || KEEP_NUMBER.contains(stage);
    if (!KEEP_ORDER.contains(stage)) {
      order = new BsonDocument();
    }
    switch (stage) {
      case "$sort" -> {
        order = argument.asDocument();
        hasTies = repeatsDocuments || Collections.disjoint(order.keySet(), Shop.UNIQUE);
      }
      case "$skip", "$limit" -> hasFixedRows &= !hasTies;
      case "$sample" -> hasFixedRows = false;
      case "$group" -> {
        hasFixedRows &= !hasTies || !Values.text(argument).matches(".*\\$(first|last):.*");
        hasTies = true;
        repeatsDocuments = false;
      }
      case "$unwind", "$unionWith", "$sortByCount" -> {
        hasTies = true;
        repeatsDocuments |= !stage.equals("$sortByCount");
      }
      default -> {}
    }
  }

  /** Whether every plan returns the same documents. */
  boolean hasFixedRows() {
    return hasFixedRows;
  }

  boolean agree(BsonDocument one, BsonDocument other) {
    return agree(one, other, value -> value);
  }

  /** As {@link #agree}, without the nulls that MongoDB makes of keys for missing values. */
  boolean agreeButForNulls(BsonDocument one, BsonDocument other) {
    return agree(one, other, Results::withoutNulls);
  }

  private boolean agree(BsonDocument one, BsonDocument other, UnaryOperator<BsonValue> blur) {
    if (Answers.code(one) != 0 || Answers.code(other) != 0) {
      return Answers.code(one) == Answers.code(other);
    }
    return !hasFixedNumber
        || rows(one).equals(rows(other))
        || essence(one, blur).equals(essence(other, blur));
  }

  /** The documents, the distinct values or the count in a reply. */
  static BsonArray rows(BsonDocument reply) {
    return Stream.of(Answers.RESULTS, "values", "value", "n")
        .filter(reply::containsKey)
        .map(reply::get)
        .map(value -> value instanceof BsonArray all ? all : new BsonArray(List.of(value)))
        .findFirst()
        .orElseGet(BsonArray::new);
  }

  private List<Object> essence(BsonDocument reply, UnaryOperator<BsonValue> blur) {
    BsonArray rows = Values.rewritten(rows(reply), value -> blur.apply(plain(value))).asArray();
    List<List<BsonValue>> keys = rows.stream().map(this::sortKey).toList();
    if (!hasFixedRows && !reply.containsKey("n")) {
      return List.of(rows.size(), keys);
    }
    return List.of(hasTies ? counted(rows) : rows, keys);
  }

  static Map<BsonValue, Long> counted(BsonArray rows) {
    return rows.stream().collect(Collectors.groupingBy(row -> row, Collectors.counting()));
  }

  /** Which of several equal values stands for all of them depends on the plan. */
  private BsonValue plain(BsonValue value) {
    if (value instanceof BsonDocument document) {
      document.computeIfPresent(JOINED, (name, joined) -> Values.withSortedElements(joined));
    }
    return value instanceof BsonString text && query.request().containsKey("collation")
        ? new BsonString(text.getValue().toLowerCase(Locale.ROOT))
        : Answers.withoutNumberType(value);
  }

  private static BsonValue withoutNulls(BsonValue value) {
    if (value instanceof BsonDocument document) {
      document.values().removeIf(field -> field.isNull() || field.equals(new BsonDocument()));
    }
    return value instanceof BsonArray array
        ? new BsonArray(
            array.stream()
                .filter(element -> !element.isNull() && !(element instanceof BsonUndefined))
                .toList())
        : value;
  }

  private List<BsonValue> sortKey(BsonValue row) {
    return order.keySet().stream()
        .takeWhile(path -> !Shop.MAY_BE_ARRAY.matcher(path).matches())
        .map(path -> at(row, path))
        .toList();
  }

  private static BsonValue at(BsonValue row, String path) {
    BsonValue value = row;
    for (String name : path.split("\\.", -1)) {
      value = value instanceof BsonDocument document ? document.get(name) : null;
    }
    return value == null ? BsonNull.VALUE : value;
  }
}
