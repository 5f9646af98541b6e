// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.schema;

import static io.tapdb.document.QueryFixture.doc;
import static io.tapdb.document.QueryFixture.value;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.Operation;
import io.tapdb.document.RandomOperators;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.RandomBson;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Variables;
import io.tapdb.testkit.Seeds;
import java.util.HashSet;
import java.util.List;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonValue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Random schemas against a naive interpreter that works on decoded documents. */
class SchemaTwinTest {
  /** {@code @} is a schema, {@code #} a small number, {@code ?} a boolean and {@code ~} a value. */
  private static final List<String> KEYWORDS =
      """
      bsonType: ['int', 'object']
      minimum: #, exclusiveMinimum: ?
      maximum: #, exclusiveMaximum: ?
      multipleOf: 2
      minLength: #
      pattern: 'b'
      maxItems: #
      minProperties: #
      uniqueItems: ?
      items: @
      items: [@, @]
      additionalItems: ?
      additionalItems: @
      required: ['a']
      properties: {a: @, b: @}
      patternProperties: {b: @}
      additionalProperties: ?
      additionalProperties: @
      dependencies: {a: ['b'], ab: @}
      allOf: [@, @]
      anyOf: [@, @]
      oneOf: [@, @, @]
      not: @
      enum: [~, 7]
      """
          .lines()
          .toList();

  private static final List<String> VALUES =
      List.of(
          "#",
          "'a'",
          "'ab'",
          "null",
          "[]",
          "{}",
          "[~]",
          "[~, ~, ~]",
          "{a: ~}",
          "{a: #, b: #}",
          "{b: #, a: #}",
          "{ab: ~, c: ~, b: ~}");

  private static String expand(String form, int depth, RandomGenerator random) {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < form.length(); i++) {
      switch (form.charAt(i)) {
        case '#' -> text.append(random.nextInt(3));
        case '?' -> text.append(random.nextBoolean());
        case '~' ->
            text.append(
                expand(
                    VALUES.get(random.nextInt(depth > 0 ? VALUES.size() : 6)), depth - 1, random));
        case '@' -> {
          BsonDocument schema = new BsonDocument();
          for (int left = random.nextInt(2 * depth + 1); left > 0; left--) {
            String keyword = KEYWORDS.get(random.nextInt(KEYWORDS.size()));
            schema.putAll(BsonDocument.parse("{" + expand(keyword, depth - 1, random) + "}"));
          }
          text.append(schema.toJson());
        }
        default -> text.append(form.charAt(i));
      }
    }
    return text.toString();
  }

  private static boolean valid(BsonValue schema, BsonValue v) {
    return schema.isBoolean()
        ? schema.asBoolean().getValue()
        : schema.asDocument().keySet().stream().allMatch(key -> meets(schema.asDocument(), key, v));
  }

  private static int number(BsonValue v) {
    return v.isBoolean()
        ? Boolean.compare(v.asBoolean().getValue(), false)
        : v.asInt32().getValue();
  }

  private static boolean meets(BsonDocument schema, String key, BsonValue v) {
    BsonValue given = schema.get(key);
    return switch (key) {
      case "bsonType" -> v.isInt32() || v.isDocument();
      case "minimum" ->
          !v.isInt32() || number(v) >= number(given) + number(schema.get("exclusiveMinimum"));
      case "maximum" ->
          !v.isInt32() || number(v) <= number(given) - number(schema.get("exclusiveMaximum"));
      case "multipleOf" -> !v.isInt32() || number(v) % number(given) == 0;
      case "minLength" -> !v.isString() || v.asString().getValue().length() >= number(given);
      case "pattern" -> !v.isString() || v.asString().getValue().contains("b");
      case "allOf" -> given.asArray().stream().allMatch(each -> valid(each, v));
      case "anyOf" -> given.asArray().stream().anyMatch(each -> valid(each, v));
      case "oneOf" -> given.asArray().stream().filter(each -> valid(each, v)).count() == 1;
      case "not" -> !valid(given, v);
      case "enum" -> given.asArray().contains(v);
      default ->
          (!v.isArray() || arrayMeets(schema, key, v.asArray()))
              && (!v.isDocument() || objectMeets(schema, key, v.asDocument()));
    };
  }

  private static boolean arrayMeets(BsonDocument schema, String key, BsonArray v) {
    BsonValue given = schema.get(key);
    return switch (key) {
      case "maxItems" -> v.size() <= number(given);
      case "uniqueItems" -> number(given) == 0 || new HashSet<>(v).size() == v.size();
      case "items" ->
          given.isArray()
              ? IntStream.range(0, Math.min(2, v.size()))
                  .allMatch(i -> valid(given.asArray().get(i), v.get(i)))
              : v.stream().allMatch(each -> valid(given, each));
      case "additionalItems" ->
          !schema.isArray("items") || v.stream().skip(2).allMatch(each -> valid(given, each));
      default -> true;
    };
  }

  private static boolean objectMeets(BsonDocument schema, String key, BsonDocument v) {
    BsonValue given = schema.get(key);
    Predicate<String> named =
        name -> schema.getDocument("properties", new BsonDocument()).containsKey(name);
    Predicate<String> fits = name -> schema.containsKey("patternProperties") && name.contains("b");
    return switch (key) {
      case "minProperties" -> v.size() >= number(given);
      case "required" -> v.containsKey("a");
      case "properties" ->
          v.keySet().stream()
              .filter(named)
              .allMatch(name -> valid(given.asDocument().get(name), v.get(name)));
      case "patternProperties" ->
          v.keySet().stream()
              .filter(fits)
              .allMatch(name -> valid(given.asDocument().get("b"), v.get(name)));
      case "additionalProperties" ->
          v.keySet().stream()
              .filter(named.or(fits).negate())
              .allMatch(name -> valid(given, v.get(name)));
      case "dependencies" ->
          (!v.containsKey("a") || v.containsKey("b"))
              && (!v.containsKey("ab") || valid(given.asDocument().get("ab"), v));
      default -> true;
    };
  }

  @Test
  @Tag("full")
  void bothAcceptTheSameValues() {
    int[] outcomes = new int[2];
    Seeds.forEach(
        1000,
        random -> {
          String text = expand("{properties: {v: @}}", 3, random);
          Schema schema = Schema.parse(doc(text), Operation.UNSTOPPABLE);
          BsonDocument decoded = BsonDocument.parse(text);
          for (int i = 0; i < 15; i++) {
            String json = expand("{v: ~}", 2, random);
            boolean expected = valid(decoded, BsonDocument.parse(json));
            assertThat(schema.accepts(value(json), new Variables(Operation.UNSTOPPABLE)))
                .as("%s on %s", text, json)
                .isEqualTo(expected);
            outcomes[expected ? 1 : 0]++;
            DocWriter report = new DocWriter();
            new SchemaReport(
                    report, new ReportBudget(1 << 20), new Variables(Operation.UNSTOPPABLE))
                .write("rules", schema, value(json));
            assertThat(
                    report
                        .build()
                        .toString()
                        .matches(".*\"(rules|details|\\w+Satisfied)\": \\[].*"))
                .as("a report without a reason for %s on %s", text, json)
                .isEqualTo(expected);
          }
        });
    Seeds.assertCovered(Math.min(outcomes[0], outcomes[1]), 3000);
  }

  @Test
  @Tag("full")
  void nothingButAnErrorWithACodeComesOfMutatedSchemas() {
    Seeds.forEach(
        1000,
        random -> {
          Value text =
              new RandomOperators(random, List.of("$ref"))
                  .mutated(value(expand("@", 2, random)), 3);
          try {
            Schema schema =
                Schema.parse(new DocWriter().put("not", text).build(), Operation.UNSTOPPABLE);
            for (int i = 0; i < 10; i++) {
              schema.accepts(new RandomBson(random).value(3), new Variables(Operation.UNSTOPPABLE));
            }
          } catch (TapdbException refused) {
            assertThat(refused.getMessage()).isNotBlank();
          }
        });
  }
}
