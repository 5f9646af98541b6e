// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.QueryPaths;
import io.tapdb.document.Rows;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Metadata;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.filter.SearchFilters;
import io.tapdb.document.sort.SortPattern;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * One input pipeline of a {@link Fusion}.
 *
 * @param pipeline selects and orders rows, and changes none
 * @param order rows that it finds equal share a rank; null if each row has its own
 * @param scored whether its rows have a score
 */
record FusionInput(
    String name, double weight, Pipeline pipeline, SortPattern order, boolean scored) {
  private static final Set<String> SEARCHES = Set.of(Search.TEXT, Search.VECTOR);
  private static final Set<String> FILTERS = Set.of("$match", "$limit", "$skip", Score.NAME);

  /**
   * Parses a pipeline, and checks that this kind of fusion can use it.
   *
   * @param ranked whether it is an input of {@code $rankFusion}
   */
  static FusionInput parse(
      String name, double weight, Value stages, boolean ranked, PipelineContext context) {
    QueryPaths.checkField(name);
    if (!stages.isArray()) {
      throw new TapdbException(
          ErrorCode.TYPE_MISMATCH, "the input pipeline '" + name + "' must be an array");
    }
    if (stages.doc().isEmpty()) {
      throw refused(ranked ? 9834300 : 9402503, name, "is empty");
    }
    Fusion.checkPlace(stages);
    Doc order = null;
    for (Value stage : stages.doc().values()) {
      // Pipeline reports a malformed stage
      if (stage.isDocument() && stage.doc().size() == 1) {
        checkStage(name, stage.doc(), ranked, context);
        order = orderAfter(stage.doc(), order);
      }
    }
    Pipeline pipeline = Pipeline.parse(stages, context);
    boolean scored = pipeline.stages().stream().anyMatch(FusionInput::givesScore);
    if (ranked && order == null) {
      throw refused(9191100, name, "needs a $sort, $search, $vectorSearch or $geoNear");
    }
    if (!ranked && !scored) {
      throw refused(9402500, name, "needs a $score, $search, $vectorSearch or $text");
    }
    SortPattern ties =
        !ranked || order.isEmpty()
            ? null
            : SortPattern.parse(order, context.expressions().collation());
    return new FusionInput(name, weight, pipeline, ties, scored);
  }

  private static void checkStage(String name, Doc stage, boolean ranked, PipelineContext context) {
    String kind = stage.firstName();
    if (Fusion.NAMES.contains(kind)) {
      throw refused(ranked ? 10473002 : 10473003, name, "cannot have a " + kind);
    }
    if (ranked && kind.equals(Score.NAME)) {
      throw refused(10614800, name, "of $rankFusion cannot have a $score");
    }
    Doc options = optionsOf(stage);
    boolean selects =
        switch (kind) {
          case "$sort", "$sample" -> true;
          case GeoNear.NAME -> !options.has("distanceField") && !options.has("includeLocs");
          default ->
              FILTERS.contains(kind)
                  || (SEARCHES.contains(kind)
                      && !options.get("returnStoredSource").sameBytes(Value.TRUE));
        };
    if (!selects && Pipeline.isStage(kind, context)) {
      throw refused(
          ranked ? 9191103 : 9402502,
          name,
          "may only select and order documents, but its " + kind + " changes them");
    }
  }

  private static Doc optionsOf(Doc stage) {
    Value argument = stage.get(stage.firstName());
    return argument.isDocument() ? argument.doc() : Doc.EMPTY;
  }

  /** The order after a stage as a sort pattern: null for none, empty for one without ties. */
  private static Doc orderAfter(Doc stage, Doc before) {
    String kind = stage.firstName();
    if (SEARCHES.contains(kind)) {
      return optionsOf(stage).has("sort") ? Doc.EMPTY : by(Metadata.SCORE);
    }
    return switch (kind) {
      case "$sort" -> optionsOf(stage);
      case GeoNear.NAME -> by(Metadata.GEO_NEAR_DISTANCE);
      case "$sample" -> before == null ? null : Doc.EMPTY;
      default -> before;
    };
  }

  private static Doc by(Metadata kind) {
    return new DocWriter().open("key").put("$meta", kind.keyword()).close().build();
  }

  private static boolean givesScore(Stage stage) {
    return Metadata.SCORE.isGivenBy(stage.givenMetadata())
        || (stage instanceof Match match && SearchFilters.of(match.filter()).text() != null);
  }

  private static TapdbException refused(int code, String name, String why) {
    return new TapdbException(AnyErrorCode.of(code), "the input pipeline '" + name + "' " + why);
  }

  /** The pipeline, made to produce the metadata that a fusion reads. */
  Pipeline withMetadata(boolean details) {
    Dependencies read = new Dependencies();
    read.addWhole();
    if (order != null) {
      new Sort(order, 0).addDependencies(read);
    }
    if (scored) {
      read.add(Metadata.SCORE);
    }
    for (Stage stage : details ? pipeline.stages() : List.<Stage>of()) {
      if (Metadata.SCORE_DETAILS.isGivenBy(stage.givenMetadata())) {
        read.add(Metadata.SCORE_DETAILS);
      }
    }
    List<Stage> stages = new ArrayList<>(pipeline.stages());
    stages.add(new Reading(read));
    return Pipeline.of(stages);
  }

  /** Stands for the fusion at the end of the pipeline: plans make only metadata that is read. */
  private record Reading(Dependencies read) implements Stage {
    @Override
    public Rows apply(Rows input, StageContext context) {
      return input;
    }

    @Override
    public boolean addDependencies(Dependencies needed) {
      needed.addAll(read);
      return false;
    }

    @Override
    public Doc describe() {
      return new DocWriter().put("$_internalFusionInput", Doc.EMPTY).build();
    }
  }
}
