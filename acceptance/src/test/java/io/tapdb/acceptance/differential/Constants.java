// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.differential;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bson.BsonArray;
import org.bson.BsonDateTime;
import org.bson.BsonDocument;
import org.bson.BsonNumber;
import org.bson.BsonString;
import org.bson.BsonValue;

/** Draws the constants of requests from the values that documents have. */
final class Constants {
  private static final Comparator<BsonValue> ORDER =
      Comparator.<BsonValue>comparingDouble(
              value ->
                  switch (value) {
                    case BsonNumber number -> number.doubleValue();
                    case BsonDateTime date -> (double) date.getValue();
                    default -> Double.MAX_VALUE;
                  })
          .thenComparing(
              value -> value instanceof BsonString text ? text.getValue() : value.toString());

  private final RandomGenerator random;
  private final Map<String, List<BsonValue>> occurring = new HashMap<>();
  private final Map<String, List<BsonValue>> distinct = new HashMap<>();
  private final Map<String, Integer> lastRanks = new HashMap<>();

  Constants(List<BsonDocument> documents, RandomGenerator random) {
    this.random = random;
    documents.forEach(document -> document.forEach(this::collect));
    occurring.forEach(
        (path, values) -> distinct.put(path, values.stream().distinct().sorted(ORDER).toList()));
  }

  private void collect(String path, BsonValue value) {
    if (value instanceof BsonArray array) {
      array.forEach(element -> collect(path, element));
    } else if (value instanceof BsonDocument document) {
      document.forEach((name, field) -> collect(path + "." + name, field));
    } else if (!value.isNull()) {
      occurring.computeIfAbsent(path, unused -> new ArrayList<>()).add(value);
    }
  }

  /** The text of a constant for a field; {@code costs.txt} describes the sorts. */
  String draw(String path, String sort) {
    List<BsonValue> values = distinct.get(path);
    int edge = random.nextInt(1 + values.size() / 50);
    return switch (sort) {
      case "" -> at(path, random.nextInt(3) == 0 ? usualRank(path) : random.nextInt(values.size()));
      case "low" -> at(path, edge);
      case "high" -> at(path, values.size() - 1 - edge);
      case "near" -> at(path, lastRanks.getOrDefault(path, 0) + random.nextInt(8));
      case "same" -> at(path, lastRanks.getOrDefault(path, 0));
      case "many" ->
          Stream.generate(() -> draw(path, ""))
              .limit(random.nextInt(8) == 0 ? 250 : random.nextInt(4, 30))
              .distinct()
              .collect(Collectors.joining(", "));
      case "text" -> text(values);
      case "escaped" -> text(values).replaceAll("[|.]", "\\\\$0");
      default -> throw new IllegalArgumentException("no constant is called " + sort);
    };
  }

  private int usualRank(String path) {
    List<BsonValue> all = occurring.get(path);
    return Collections.binarySearch(distinct.get(path), all.get(random.nextInt(all.size())), ORDER);
  }

  private String at(String path, int rank) {
    List<BsonValue> values = distinct.get(path);
    lastRanks.put(path, Math.min(rank, values.size() - 1));
    return Values.text(values.get(lastRanks.get(path)));
  }

  private String text(List<BsonValue> values) {
    String text =
        values.get(random.nextInt(values.size())) instanceof BsonString string
            ? string.getValue()
            : "none";
    return text.substring(0, text.length() - random.nextInt(2));
  }
}
