// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.validation;

import static io.tapdb.document.QueryFixture.context;
import static io.tapdb.document.QueryFixture.doc;
import static io.tapdb.document.QueryFixture.table;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.filter.RandomQuery;
import io.tapdb.testkit.Seeds;
import org.junit.jupiter.api.Test;

/** Goal: a refusal names the operators that the document breaks, and stays within its budget. */
class ValidatorTest {
  private static Validator validator(Doc filter) {
    return new Validator(new DocWriter().put("validator", filter).build(), context());
  }

  /** Checks that the report on a document has these fields next to each other. */
  private static void reports(String filter, String document, String fields) {
    Validator validator = validator(doc(filter));
    assertThat(validator.accepts(doc(document))).as(filter).isFalse();
    String expected = doc("{" + fields + "}").toString();
    assertThat(validator.explain(doc(document), 10_000).toString())
        .contains(expected.substring(1, expected.length() - 1));
  }

  @Test
  void queryOperatorsSayWhatTheyMet() {
    String rows =
        """
        {a: 1} | {a: 2} | details: {operatorName: "$eq", specifiedAs: {a: 1}, reason: "comparison failed", consideredValue: 2}
        {a: 1, $comment: "c"} | {} | specifiedAs: {a: 1}, reason: "field was missing"
        {"a.b": {$ne: 1}} | {a: [{b: 1}, {b: [2]}]} | reason: "comparison succeeded", consideredValues: [1, 2]
        {"a.b": 5} | {a: [{b: 1}, {}, {b: 2}]} | reason: "comparison failed", consideredValue: 1
        {"a.b": {$exists: false}} | {a: [{}, {b: 2}]} | reason: "path does exist"
        {"a.0": 5} | {a: [[1, 2]]} | reason: "comparison failed", consideredValue: [1, 2]
        {a: {$gt: 1}} | {a: []} | reason: "comparison failed", consideredValues: []
        {a: {$gt: 1, $lt: 3}, b: null} | {a: 5} | operatorName: "$and", clausesNotSatisfied: [{index: 1, details: {operatorName: "$lt", specifiedAs: {a: {$lt: 3}}, reason: "comparison failed", consideredValue: 5}}]
        {$nor: [{a: 1}, {a: {$in: [2]}}]} | {a: 2} | clausesSatisfied: [{index: 1, details: {operatorName: "$in", specifiedAs: {a: {$in: [2]}}, reason: "matching value found in array", consideredValue: 2}}]
        {a: {$not: {$size: 1}}} | {a: [1]} | operatorName: "$not", details: {operatorName: "$size", specifiedAs: {a: {$size: 1}}, reason: "array length was equal to given size", consideredValue: [1]}
        {a: {$all: [1]}} | {a: [2, 3]} | reason: "array did not contain all specified values", consideredValue: [2, 3]
        {a: {$all: []}} | {} | specifiedAs: {a: {$all: []}}, reason: "expression always evaluates to false"
        {a: {$regex: "x", $ne: 1}} | {} | operatorName: "$regex", specifiedAs: {a: {$regex: "x", $ne: 1}}
        {a: {$exists: false}} | {a: 1} | reason: "path does exist"
        {a: {$type: "string"}} | {a: 1} | reason: "type did not match", consideredValue: 1, consideredType: "int"
        {a: {$elemMatch: {b: 1}}} | {a: 1} | reason: "type did not match", consideredType: "int", expectedType: "array"
        {a: {$not: {$options: "i", $regex: "^a"}}} | {a: "A"} | reason: "regular expression did match"
        {$expr: {$lt: ["$a", 1]}} | {a: 1} | reason: "expression did not match", expressionResult: false
        {$or: [{$expr: {$divide: [1, "$a"]}}]} | {a: "x"} | reason: "failed to evaluate aggregation expression"
        {$nor: [{$jsonSchema: {}}]} | {} | details: {operatorName: "$jsonSchema", reason: "schema matched"}
        """;
    for (String[] row : table(rows)) {
      reports(row[0], row[1], row[2]);
    }
  }

  @Test
  void keywordsSayWhatTheyMet() {
    String rows =
        """
        {bsonType: "int", enum: [1]} | "x" | details: [{operatorName: "enum", specifiedAs: {enum: [1]}, reason: "value was not found in enum", consideredValue: "x"}, {operatorName: "bsonType", specifiedAs: {bsonType: "int"}, reason: "type did not match", consideredValue: "x", consideredType: "string"}]
        {type: "string", minimum: 2} | 1 | details: [{operatorName: "type", specifiedAs: {type: "string"}, reason: "type did not match", consideredValue: 1, consideredType: "int"}]
        {additionalProperties: false, properties: {x: {not: {}}}} | {x: 1, y: 1} | details: [{operatorName: "properties", propertiesNotSatisfied: [{propertyName: "x", details: [{operatorName: "not", reason: "child expression matched"}]}]}, {operatorName: "additionalProperties", specifiedAs: {additionalProperties: false}, additionalProperties: ["y"]}]
        {minimum: 2, exclusiveMinimum: false} | 1 | specifiedAs: {minimum: 2}, reason: "comparison failed"
        {maximum: 1, exclusiveMaximum: true} | 1 | specifiedAs: {maximum: 1, exclusiveMaximum: true}, reason: "comparison failed"
        {minLength: 2} | "a" | reason: "specified string length was not satisfied", consideredValue: "a"
        {maxItems: 1} | [1, 2] | reason: "array did not match specified length", consideredValue: [1, 2], numberOfItems: 2
        {uniqueItems: true} | [1, 2, 1] | duplicatedValue: 1
        {items: {minimum: 2}} | [2, 1, 0] | reason: "At least one item did not match the sub-schema", itemIndex: 1
        {items: [{}], additionalItems: false} | [1, 2, 3] | reason: "found additional items", additionalItems: [2, 3]
        {items: [{}, {not: {}}]} | [1, 2] | details: [{itemIndex: NumberLong(1), details: [{operatorName: "not", reason: "child expression matched"}]}]
        {properties: {a: {}}, additionalProperties: false} | {a: 1, b: 1} | specifiedAs: {additionalProperties: false}, additionalProperties: ["b"]
        {additionalProperties: {type: "null"}} | {b: 1} | failingProperty: "b"
        {patternProperties: {"^a": {type: "null"}}} | {ab: 1} | propertyName: "ab", regexMatched: "^a"
        {dependencies: {a: ["c", "b"]}} | {a: 1} | failingDependencies: [{conditionalProperty: "a", missingProperties: ["b", "c"]}]
        {oneOf: [{}, {minimum: 2}, {}]} | 1 | reason: "more than one subschema matched", matchingSchemaIndexes: [0, 2]
        {anyOf: [{not: {}}]} | 1 | schemasNotSatisfied: [{index: 0, details: [{operatorName: "not", reason: "child expression matched"}]}]
        {encrypt: {}} | 1 | reason: "value was not encrypted"
        """;
    for (String[] row : table(rows)) {
      reports("{$jsonSchema: {properties: {v: " + row[0] + "}}}", "{v: " + row[1] + "}", row[2]);
    }
  }

  @Test
  void theReportHasTheIdAndTheAnnotations() {
    reports(
        "{$jsonSchema: {title: 't', required: ['n'], properties: {a: {description: 'd', not: {}}}}}",
        "{_id: 7, a: 1}",
        """
        failingDocumentId: 7, details: {operatorName: '$jsonSchema', title: 't', schemaRulesNotSatisfied: [
          {operatorName: 'properties', propertiesNotSatisfied: [{propertyName: 'a', description: 'd',
            details: [{operatorName: 'not', reason: 'child expression matched'}]}]},
          {operatorName: 'required', specifiedAs: {required: ['n']}, missingProperties: ['n']}]}
        """);
  }

  @Test
  void whatDoesNotFitIsLeftOut() {
    Doc large = new DocWriter().put("a", "x".repeat(100_000)).build();
    Doc report =
        validator(doc("{$or: [" + "{a: 1}, ".repeat(999) + "{a: 2}]}")).explain(large, 10_000);
    assertThat(report.length()).isLessThan(15_000);
    assertThat(report.toString()).contains("comparison failed", "\"truncated\": true");

    String deep = "{$jsonSchema: " + "{allOf: [".repeat(45) + "{not: {}}" + "]}".repeat(45) + "}";
    assertThat(validator(doc(deep)).explain(Doc.EMPTY, 1 << 20).toString())
        .contains("\"truncated\": true");
  }

  @Test
  void everyRefusalHasAReason() {
    int[] refused = new int[1];
    Seeds.forEach(
        1000,
        random -> {
          RandomQuery queries = new RandomQuery(random);
          Doc filter = queries.filter(2);
          Validator validator = validator(filter);
          for (int i = 0; i < 10; i++) {
            Doc document = queries.document(3);
            if (!validator.accepts(document)) {
              refused[0]++;
              String report = validator.explain(document, 1 << 20).toString();
              assertThat(report)
                  .as("%s on %s", filter, document)
                  .containsAnyOf("\"reason\"", "\"clausesSatisfied\": []")
                  .doesNotContain("\"clausesNotSatisfied\": []");
            }
          }
        });
    Seeds.assertCovered(refused[0], 2000);
  }
}
