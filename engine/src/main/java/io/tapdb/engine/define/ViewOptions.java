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
import io.tapdb.document.validation.Validator;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.ViewEntry;
import java.util.Set;

/** Validates the options of a view and normalizes them for storage. */
final class ViewOptions {
  /** Stages that write, or that do not read the documents of the source. */
  private static final Set<String> REFUSED_STAGES =
      Set.of("$changeStream", "$collStats", "$indexStats", "$merge", "$out", "$planCacheStats");

  /** Stages that cannot run on a collection at all. */
  private static final Set<String> SOURCELESS_STAGES =
      Set.of("$currentOp", "$documents", "$listLocalSessions", "$listSessions");

  /** Options about stored documents, which mappers send for views as for collections. */
  private static final Set<String> IDLE_OPTIONS =
      Set.of(
          "capped",
          "size",
          "max",
          Validator.OPTION,
          Validator.LEVEL,
          Validator.ACTION,
          EngineOptions.OWN,
          EngineOptions.OF_INDEXES);

  private ViewOptions() {}

  /**
   * The options of {@code create} without those that mean nothing for a view, if they are valid.
   */
  static Doc effective(Doc given) {
    DocWriter idle = new DocWriter();
    DocWriter effective = new DocWriter();
    FieldCursor field = given.fields();
    while (field.next()) {
      (IDLE_OPTIONS.contains(field.name()) ? idle : effective).copy(field);
    }
    var unused = CollectionOptions.check(idle.build());
    return effective.build();
  }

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
        case CollectionEntry.CLUSTERED_INDEX ->
            throw new TapdbException(ErrorCode.CLUSTERED_VIEW, "a view cannot be clustered");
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
    DocWriter kept = DocWriter.array();
    FieldCursor stage = stages.doc().fields();
    boolean hasGaps = false;
    while (stage.next()) {
      if (stage.value().isNullish()) {
        hasGaps = true;
      } else {
        checkName(stage.value());
        kept.add(stage.value());
      }
    }
    return hasGaps ? kept.buildArray() : stages;
  }

  private static void checkName(Value stage) {
    String name = stage.isDocument() ? String.valueOf(stage.doc().firstName()) : "";
    boolean sourceless = SOURCELESS_STAGES.contains(name);
    if (sourceless || REFUSED_STAGES.contains(name)) {
      throw new TapdbException(
          sourceless ? ErrorCode.INVALID_NAMESPACE : ErrorCode.OPTION_NOT_SUPPORTED_ON_VIEW,
          name + " cannot be used in a view definition");
    }
  }
}
