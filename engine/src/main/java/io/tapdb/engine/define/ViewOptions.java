// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.define;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.engine.catalog.ViewEntry;
import java.util.Set;

/** Validates the options of a view and normalizes them for storage. */
final class ViewOptions {
  /** Stages that write, or that do not read the documents of the source. */
  private static final Set<String> REFUSED_STAGES =
      Set.of(
          "$changeStream",
          "$collStats",
          "$currentOp",
          "$indexStats",
          "$listLocalSessions",
          "$listSessions",
          "$merge",
          "$out",
          "$planCacheStats",
          "$documents");

  private ViewOptions() {}

  /**
   * Validates the options; the stages are only checked for their names.
   *
   * @return those to store, which {@code listCollections} shows
   */
  static Doc check(Namespace view, Doc given) {
    DocWriter kept =
        new DocWriter()
            .put(ViewEntry.VIEW_ON, source(view, given.get(ViewEntry.VIEW_ON)))
            .put(ViewEntry.PIPELINE, pipeline(given.get(ViewEntry.PIPELINE)));
    FieldCursor field = given.fields();
    while (field.next()) {
      switch (field.name()) {
        case ViewEntry.VIEW_ON, ViewEntry.PIPELINE, Collation.FIELD -> {}
        default ->
            throw new TapdbException(
                ErrorCode.INVALID_OPTIONS, "option not supported on a view: " + field.name());
      }
    }
    return kept.put(Collation.FIELD, Collation.in(given).stored()).build();
  }

  private static String source(Namespace view, Value name) {
    if (name.isMissing()) {
      throw new TapdbException(
          ErrorCode.INVALID_OPTIONS, "'pipeline' requires 'viewOn' to also be specified");
    }
    if (!name.isString()) {
      throw CollectionOptions.wrongType(ViewEntry.VIEW_ON, name, "string");
    }
    if (name.string().isEmpty()) {
      throw new TapdbException(ErrorCode.BAD_VALUE, "'viewOn' cannot be empty");
    }
    return Namespace.of(view.database(), name.string()).collection();
  }

  private static Value pipeline(Value stages) {
    if (stages.isMissing()) {
      return Value.array(Doc.EMPTY);
    }
    if (!stages.isArray()) {
      throw CollectionOptions.wrongType(ViewEntry.PIPELINE, stages, "array");
    }
    FieldCursor stage = stages.doc().fields();
    while (stage.next()) {
      String name = stage.value().isDocument() ? stage.value().doc().firstName() : null;
      if (name != null && REFUSED_STAGES.contains(name)) {
        throw new TapdbException(
            ErrorCode.OPTION_NOT_SUPPORTED_ON_VIEW, name + " cannot be used in a view definition");
      }
    }
    return stages;
  }
}
