// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.schema;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Variables;

/** The part of a {@link SchemaReport} for the {@link ObjectKeywords}. */
record ObjectReport(SchemaReport schemas, DocWriter out, ReportBudget budget, Variables work) {
  /** Reports a keyword that has schemas inside; returns false for any other. */
  boolean writeNested(Keyword keyword, Value value) {
    switch (keyword) {
      case ObjectKeywords.Properties properties -> properties(properties, value.doc());
      case ObjectKeywords.PatternProperties patterns -> patterns(patterns, value.doc());
      case ObjectKeywords.DependencyList dependencies -> dependencies(dependencies, value);
      case ObjectKeywords.AdditionalProperties additional -> {
        if (additional.schema() == null) {
          return false;
        }
        firstAdditional(additional, value.doc());
      }
      default -> {
        return false;
      }
    }
    return true;
  }

  /** Reports a keyword that is about the names of fields; returns false for any other. */
  boolean writeNames(Keyword keyword, Value value) {
    switch (keyword) {
      case ObjectKeywords.Required required -> missing(required, value.doc());
      case ObjectKeywords.AdditionalProperties additional -> allAdditional(additional, value.doc());
      default -> {
        return false;
      }
    }
    return true;
  }

  private void properties(ObjectKeywords.Properties properties, Doc document) {
    out.openArray("propertiesNotSatisfied");
    for (ObjectKeywords.Property property : properties.properties()) {
      Value value = work.meter().at(document, property.path());
      if (!value.isMissing()) {
        property(property.path().text(), Value.MISSING, property.schema(), value);
      }
    }
    out.close();
  }

  private void property(String name, Value pattern, Schema schema, Value value) {
    if (!schema.accepts(value, work)) {
      budget.entry(
          () -> {
            out.addOpen().put("propertyName", budget.fit(Value.of(name)));
            out.put("regexMatched", budget.fit(pattern));
            schemas.write("details", schema, value);
            out.close();
          });
    }
  }

  private void patterns(ObjectKeywords.PatternProperties patterns, Doc document) {
    out.openArray("details");
    FieldCursor field = document.fields();
    while (field.next()) {
      for (ObjectKeywords.NamePattern each : patterns.patterns()) {
        if (each.matches(field.name(), work)) {
          property(field.name(), Value.of(each.pattern().pattern()), each.schema(), field.value());
        }
      }
    }
    out.close();
  }

  private void firstAdditional(ObjectKeywords.AdditionalProperties additional, Doc document) {
    out.put("reason", "at least one additional property did not match the subschema");
    FieldCursor field = document.fields();
    while (field.next()) {
      if (!additional.lists(field.name(), work)
          && !additional.schema().accepts(field.value(), work)) {
        out.put("failingProperty", budget.fit(Value.of(field.name())));
        schemas.write("details", additional.schema(), field.value());
        return;
      }
    }
  }

  private void allAdditional(ObjectKeywords.AdditionalProperties additional, Doc document) {
    out.openArray("additionalProperties");
    FieldCursor field = document.fields();
    while (field.next()) {
      if (!additional.lists(field.name(), work)) {
        budget.add(out, Value.of(field.name()));
      }
    }
    out.close();
  }

  private void missing(ObjectKeywords.Required required, Doc document) {
    out.openArray("missingProperties");
    required.paths().stream()
        .filter(path -> work.meter().at(document, path).isMissing())
        .map(FieldPath::text)
        .sorted()
        .forEach(name -> budget.add(out, Value.of(name)));
    out.close();
  }

  private void dependencies(ObjectKeywords.DependencyList list, Value document) {
    out.openArray("failingDependencies");
    for (ObjectKeywords.Dependency dependency : list.dependencies()) {
      if (!work.meter().at(document.doc(), dependency.path()).isMissing()
          && !dependency.consequence().accepts(document, work)) {
        budget.entry(() -> dependency(dependency, document));
      }
    }
    out.close();
  }

  private void dependency(ObjectKeywords.Dependency dependency, Value document) {
    out.addOpen().put("conditionalProperty", budget.fit(Value.of(dependency.path().text())));
    if (dependency.consequence() instanceof LogicalKeywords.Matching one) {
      schemas.write("details", one.schemas().getFirst(), document);
    } else {
      missing((ObjectKeywords.Required) dependency.consequence(), document.doc());
    }
    out.close();
  }
}
