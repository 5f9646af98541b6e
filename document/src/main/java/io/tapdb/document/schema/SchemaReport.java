// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.schema;

import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Variables;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Says which rules of a schema a value breaks, in the form that MongoDB's clients read from {@code
 * errInfo}. {@link ObjectReport} does so for the keywords about fields.
 */
public final class SchemaReport {
  /** The order in which rules are reported. */
  private static final List<String> ORDER =
      List.of(
          ("pattern maxLength minLength multipleOf maximum minimum minItems maxItems uniqueItems"
                  + " items additionalItems properties additionalProperties patternProperties"
                  + " required minProperties maxProperties dependencies allOf anyOf oneOf not enum"
                  + " encrypt type bsonType")
              .split(" "));

  private static final int FIRST_FOR_ANY_TYPE = ORDER.indexOf("allOf");

  private final DocWriter out;
  private final ReportBudget budget;
  private final Variables work;

  /** A report that writes to the open document of {@code out}. */
  public SchemaReport(DocWriter out, ReportBudget budget, Variables work) {
    this.out = out;
    this.budget = budget;
    this.work = work;
  }

  /** Writes the title and description of a schema, and its broken rules as an array. */
  public void write(String field, Schema schema, Value value) {
    out.put("title", budget.fit(schema.text().get("title")));
    out.put("description", budget.fit(schema.text().get("description")));
    out.openArray(field);
    int first = statesOtherType(schema, value) ? FIRST_FOR_ANY_TYPE : 0;
    schema.rules().stream()
        .filter(rule -> ORDER.indexOf(rule.name()) >= first)
        .filter(rule -> !rule.keyword().accepts(value, work))
        .sorted(Comparator.comparingInt(rule -> ORDER.indexOf(rule.name())))
        .forEach(rule -> budget.entry(() -> rule(schema, rule, value)));
    out.close();
  }

  /** If a schema has one type, its rules for other types say nothing about a value. */
  private static boolean statesOtherType(Schema schema, Value value) {
    return schema.rules().stream()
        .anyMatch(
            rule -> rule.keyword() instanceof TypeKeywords.Type type && type.isOneUnlike(value));
  }

  private void rule(Schema schema, Schema.Rule rule, Value value) {
    out.addOpen().put("operatorName", rule.name());
    switch (rule.keyword()) {
      case LogicalKeywords.Matching matching -> combination(rule.name(), matching, value);
      case ArrayKeywords.ItemsFrom items -> {
        if (items.schema() == null) {
          other(schema, rule, value);
        } else {
          item(rule.name(), items, value);
        }
      }
      case ArrayKeywords.Tuple tuple -> tuple(tuple, value);
      case EncryptionKeywords.Encrypted encrypted -> {
        boolean isEncrypted = new EncryptionKeywords.Encrypted(Set.of()).accepts(value, work);
        out.put(
            "reason", isEncrypted ? "encrypted value has wrong type" : "value was not encrypted");
      }
      default -> other(schema, rule, value);
    }
    out.close();
  }

  private void other(Schema schema, Schema.Rule rule, Value value) {
    ObjectReport fields = new ObjectReport(this, out, budget, work);
    if (!fields.writeNested(rule.keyword(), value)) {
      specifiedAs(schema.text(), rule.name());
      if (!fields.writeNames(rule.keyword(), value)) {
        leaf(rule.keyword(), value);
      }
    }
  }

  private void specifiedAs(Doc text, String keyword) {
    out.open("specifiedAs").put(keyword, budget.fit(text.get(keyword)));
    switch (keyword) {
      case "minimum" -> putIfTrue(text, "exclusiveMinimum");
      case "maximum" -> putIfTrue(text, "exclusiveMaximum");
      default -> {}
    }
    out.close();
  }

  private void putIfTrue(Doc text, String flag) {
    if (text.has(flag) && text.get(flag).bool()) {
      out.put(flag, true);
    }
  }

  private void leaf(Keyword keyword, Value value) {
    switch (keyword) {
      case TypeKeywords.Type type ->
          considered("type did not match", value)
              .put("consideredType", BsonTypes.name(value.type()));
      case ScalarKeywords.Bound bound -> considered("comparison failed", value);
      case ScalarKeywords.Matches pattern -> considered("regular expression did not match", value);
      case ScalarKeywords.MultipleOf multiple ->
          considered("considered value is not a multiple of the specified value", value);
      case LogicalKeywords.Enumerated values -> considered("value was not found in enum", value);
      case SizeLimit limit -> size(value);
      case ArrayKeywords.UniqueItems unique ->
          considered("found a duplicate item", value)
              .put("duplicatedValue", budget.fit(new SortedValues(value.doc(), work).duplicate()));
      case ArrayKeywords.ItemsFrom items -> additionalItems(items.start(), value);
      default -> considered("value did not match", value);
    }
  }

  private DocWriter considered(String reason, Value value) {
    return out.put("reason", reason).put("consideredValue", budget.fit(value));
  }

  private void size(Value value) {
    if (value.isString()) {
      considered("specified string length was not satisfied", value);
    } else if (value.isArray()) {
      considered("array did not match specified length", value)
          .put("numberOfItems", value.doc().size());
    } else {
      out.put("reason", "specified number of properties was not satisfied")
          .put("numberOfProperties", value.doc().size());
    }
  }

  private void additionalItems(int start, Value array) {
    out.put("reason", "found additional items").openArray("additionalItems");
    FieldCursor element = array.doc().fields();
    for (int i = 0; element.next(); i++) {
      if (i >= start) {
        budget.add(out, element.value());
      }
    }
    out.close();
  }

  /** Reports the first element that is not valid. */
  private void item(String keyword, ArrayKeywords.ItemsFrom items, Value array) {
    String kind = keyword.equals("items") ? "item" : "additional item";
    out.put("reason", "At least one " + kind + " did not match the sub-schema");
    FieldCursor element = array.doc().fields();
    for (int i = 0; element.next(); i++) {
      if (i >= items.start() && !items.schema().accepts(element.value(), work)) {
        out.put("itemIndex", i);
        write("details", items.schema(), element.value());
        return;
      }
    }
  }

  private void tuple(ArrayKeywords.Tuple tuple, Value array) {
    out.openArray("details");
    FieldCursor element = array.doc().fields();
    for (int i = 0; i < tuple.schemas().size() && element.next(); i++) {
      numbered("itemIndex", Value.of((long) i), tuple.schemas().get(i), element.value());
    }
    out.close();
  }

  private void numbered(String name, Value index, Schema schema, Value value) {
    if (!schema.accepts(value, work)) {
      budget.entry(
          () -> {
            out.addOpen().put(name, index);
            write("details", schema, value);
            out.close();
          });
    }
  }

  private void combination(String keyword, LogicalKeywords.Matching matching, Value value) {
    List<Schema> schemas = matching.schemas();
    int[] matched =
        IntStream.range(0, schemas.size())
            .filter(i -> schemas.get(i).accepts(value, work))
            .toArray();
    if (keyword.equals("not")) {
      out.put("reason", "child expression matched");
    } else if (matched.length > matching.max()) {
      out.put("reason", "more than one subschema matched").openArray("matchingSchemaIndexes");
      IntStream.of(matched).forEach(index -> budget.add(out, Value.of(index)));
      out.close();
    } else {
      out.openArray("schemasNotSatisfied");
      for (int i = 0; i < schemas.size(); i++) {
        numbered("index", Value.of(i), schemas.get(i), value);
      }
      out.close();
    }
  }
}
