// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.catalog;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * What a view reads directly: as its source, or in a stage that joins.
 *
 * @param names collections and views in its database, which need not exist
 * @param stages the number of its stages, with nested ones
 */
public record ViewReads(Set<String> names, int stages) {
  public static ViewReads of(ViewEntry view) {
    Set<String> names = new LinkedHashSet<>(List.of(view.source().collection()));
    int stages = collect(view.pipeline(), names);
    return new ViewReads(names, stages);
  }

  private static int collect(Value pipeline, Set<String> names) {
    int stages = 0;
    FieldCursor element = (pipeline.isArray() ? pipeline.doc() : Doc.EMPTY).fields();
    while (element.next()) {
      FieldCursor stage = fieldsOf(element.value());
      stages += 1 + (stage.next() ? collect(stage.name(), stage.value(), names) : 0);
    }
    return stages;
  }

  private static int collect(String stage, Value argument, Set<String> names) {
    return switch (stage) {
      case "$lookup", "$graphLookup" -> joined(argument, "from", names);
      case "$unionWith" -> joined(argument, "coll", names);
      case "$facet" -> {
        int stages = 0;
        FieldCursor facet = fieldsOf(argument);
        while (facet.next()) {
          stages += collect(facet.value(), names);
        }
        yield stages;
      }
      default -> 0;
    };
  }

  private static int joined(Value argument, String nameField, Set<String> names) {
    if (argument.isString()) {
      names.add(argument.string());
      return 0;
    }
    // every field counts, since the stages accept repeated ones
    int stages = 0;
    FieldCursor field = fieldsOf(argument);
    while (field.next()) {
      if (field.nameIs(nameField) && field.value().isString()) {
        names.add(field.value().string());
      } else if (field.nameIs("pipeline")) {
        stages += collect(field.value(), names);
      }
    }
    return stages;
  }

  /** The catalog has to open whatever is stored, so nothing here fails on an invalid stage. */
  private static FieldCursor fieldsOf(Value value) {
    return (value.isDocument() ? value.doc() : Doc.EMPTY).fields();
  }
}
