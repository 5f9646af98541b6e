// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.differential;

import io.tapdb.acceptance.Grammar;
import io.tapdb.testkit.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonString;

/** All that one seed stands for: collections, their indexes, and requests that suit these. */
final class Workload {
  static final Grammar RULES = Grammar.load("/differential/costs.txt", 9);

  private static final Pattern OF_INDEX = Pattern.compile("#(d?)(\\d)");
  private static final Pattern ABOUT_FIELD = Pattern.compile("<([\\w.]+)\\|([^<>]*)>");
  private static final Pattern CONSTANT = Pattern.compile("@\\(([\\w.]+)\\)([a-z]*)");
  private static final int REPETITIONS = 5;

  /** An index as {@code createIndexes} takes it. */
  record Index(String collection, BsonDocument definition) {
    @Override
    public String toString() {
      BsonDocument options = definition.clone();
      options.keySet().removeAll(Set.of("key", "name"));
      return collection
          + " "
          + Values.text(definition.get("key"))
          + (options.isEmpty() ? "" : " " + Values.text(options));
    }
  }

  private final RandomGenerator random;
  private final Shop shop;
  private final Constants constants;
  private final List<Index> indexes = new ArrayList<>();

  Workload(long seed) {
    random = Seeds.random(seed);
    shop = new Shop(random);
    constants = new Constants(shop.collections().get("orders"), random);
    for (BsonDocument index : Values.parseAll(RULES.draw("INDEXES", random))) {
      add("orders", index);
      if (random.nextInt(4) > 0) {
        add("archive", index.clone());
      }
    }
    Values.parseAll(RULES.draw("INDEXES_OF_USERS", random)).forEach(index -> add("users", index));
  }

  private void add(String collection, BsonDocument index) {
    indexes.add(new Index(collection, index.append("name", new BsonString("i" + indexes.size()))));
  }

  Shop shop() {
    return shop;
  }

  List<Index> indexes() {
    return indexes;
  }

  /** One request, or several that differ only in their constants. */
  List<BsonDocument> nextShape(String rule) {
    String shape = shape(rule);
    return requests(shape, random.nextInt(6) == 0 ? REPETITIONS : 1);
  }

  /** So many requests that differ only in their constants. */
  List<BsonDocument> nextRun(String rule, int length) {
    return requests(shape(rule), length);
  }

  private String shape(String rule) {
    List<Map.Entry<String, Integer>> fields = new ArrayList<>(fieldsOfAnIndex());
    fields.addAll(fieldsOfAnIndex());
    int direction = random.nextBoolean() ? 1 : -1;
    String shape =
        replace(
            OF_INDEX,
            RULES.draw(rule, random),
            found -> {
              Map.Entry<String, Integer> field = fields.get(Integer.parseInt(found.group(2)) - 1);
              return found.group(1).isEmpty()
                  ? field.getKey()
                  : Integer.toString(direction * field.getValue());
            });
    while (ABOUT_FIELD.matcher(shape).find()) {
      shape = replace(ABOUT_FIELD, shape, found -> about(found.group(1), found.group(2)));
    }
    return shape;
  }

  private List<BsonDocument> requests(String shape, int count) {
    List<BsonDocument> requests = new ArrayList<>();
    for (int left = count; left > 0; left--) {
      requests.add(
          BsonDocument.parse(
              replace(CONSTANT, shape, found -> constants.draw(found.group(1), found.group(2)))));
    }
    return requests;
  }

  private static String about(String field, String text) {
    return text.replace("%", field).replaceAll("@(?!\\()", "@(" + field + ")");
  }

  /** Three fields with their directions; others stand in for a wildcard and for those it lacks. */
  private List<Map.Entry<String, Integer>> fieldsOfAnIndex() {
    List<Index> ofOrders =
        indexes.stream().filter(each -> each.collection.equals("orders")).toList();
    BsonDocument key = ofOrders.get(random.nextInt(ofOrders.size())).definition.getDocument("key");
    List<Map.Entry<String, Integer>> fields = new ArrayList<>();
    key.forEach(
        (path, kind) ->
            fields.add(
                Map.entry(
                    path.endsWith("$**") ? pathIn(path) : path,
                    kind instanceof BsonInt32 direction ? direction.getValue() : 1)));
    while (fields.size() < 3) {
      String other = RULES.draw("SCALAR", random);
      if (fields.stream().noneMatch(field -> field.getKey().equals(other))) {
        fields.add(Map.entry(other, 1));
      }
    }
    return fields.subList(0, 3);
  }

  private String pathIn(String wildcard) {
    return RULES.draw(
        switch (wildcard) {
          case "address.$**" -> "IN_ADDRESS";
          case "items.$**" -> "IN_ITEMS";
          default -> "ANY_FIELD";
        },
        random);
  }

  private static String replace(Pattern pattern, String text, Function<MatchResult, String> with) {
    return pattern.matcher(text).replaceAll(found -> Matcher.quoteReplacement(with.apply(found)));
  }
}
