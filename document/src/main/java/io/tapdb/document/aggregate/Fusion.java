// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.Fields;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.Rows;
import io.tapdb.document.TapdbException;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Metadata;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.document.expression.Dependencies;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * {@code $rankFusion} and {@code $scoreFusion}: runs several pipelines over the same documents, and
 * returns each document that one of them finds, the best first.
 *
 * <p>Over a collection, {@link #reading} lets each input have its own plan. Elsewhere, as in {@code
 * $facet}, the inputs run over the stored rows of the stage before.
 *
 * @param inputs in the order of their names
 */
public record Fusion(
    String name,
    Value specification,
    List<FusionInput> inputs,
    Combination combination,
    boolean withDetails,
    Collation collation)
    implements Stage {
  static final String BY_RANK = "$rankFusion";
  static final String BY_SCORE = "$scoreFusion";

  /** The names of both stages. */
  public static final Set<String> NAMES = Set.of(BY_RANK, BY_SCORE);

  /** The names of the stages that a view cannot have. */
  public static final Set<String> SCORING = Set.of(BY_RANK, BY_SCORE, Score.NAME);

  static Stage parse(String name, Value specification, PipelineContext context) {
    boolean ranked = name.equals(BY_RANK);
    Fields fields =
        StageSpecification.fields(name, specification, "input", "combination", "scoreDetails");
    Fields input =
        Fields.of(name + ".input", fields.required("input", BsonTypes.DOCUMENT).doc())
            .only((ranked ? Set.of("pipelines") : Set.of("pipelines", "normalization"))::contains);
    Value given = fields.get("combination", BsonTypes.DOCUMENT);
    Fields combination =
        Fields.of(name + ".combination", given.isMissing() ? Doc.EMPTY : given.doc())
            .only(
                (ranked ? Set.of("weights") : Set.of("weights", "method", "expression"))::contains);
    Value weights =
        ranked && !given.isMissing()
            ? combination.required("weights", BsonTypes.DOCUMENT)
            : combination.get("weights", BsonTypes.DOCUMENT);
    Map<String, Value> pipelines = byName(input.required("pipelines", BsonTypes.DOCUMENT));
    if (pipelines.isEmpty()) {
      throw new TapdbException(ErrorCode.BAD_VALUE, name + " needs at least one input pipeline");
    }
    Map<String, Double> weightOf = weights(byName(weights), pipelines.keySet());
    PipelineContext inside = context.deeper(context.misplaced());
    List<FusionInput> inputs = new ArrayList<>();
    pipelines.forEach(
        (key, stages) ->
            inputs.add(
                FusionInput.parse(key, weightOf.getOrDefault(key, 1.0), stages, ranked, inside)));
    return new Fusion(
        name,
        specification,
        inputs,
        ranked
            ? new RankCombination(inputs)
            : ScoreCombination.parse(inputs, input, combination, context.expressions()),
        fields.flag("scoreDetails", false),
        context.expressions().collation());
  }

  private static Map<String, Value> byName(Value document) {
    Map<String, Value> values = new TreeMap<>();
    FieldCursor field = (document.isMissing() ? Doc.EMPTY : document.doc()).fields();
    while (field.next()) {
      if (values.put(field.name(), field.value()) != null) {
        throw new TapdbException(
            ErrorCode.BAD_VALUE, "the input pipeline '" + field.name() + "' is named twice");
      }
    }
    return values;
  }

  private static Map<String, Double> weights(Map<String, Value> given, Set<String> pipelines) {
    if (given.size() > pipelines.size()) {
      throw new TapdbException(
          AnyErrorCode.of(9460301),
          "combination.weights has more weights than there are pipelines");
    }
    Map<String, Double> weights = new HashMap<>();
    given.forEach(
        (name, weight) -> {
          if (!pipelines.contains(name)) {
            throw badWeight(9967500, name, "names no input pipeline");
          }
          if (!weight.isNumber()) {
            throw badWeight(13118, name, "must be a number");
          }
          if (Numbers.isNaN(weight) || Numbers.toDouble(weight) < 0) {
            throw badWeight(9460300, name, "must be 0 or more, but is " + weight);
          }
          weights.put(name, Numbers.toDouble(weight));
        });
    return weights;
  }

  private static TapdbException badWeight(int code, String name, String why) {
    return new TapdbException(AnyErrorCode.of(code), "the weight '" + name + "' " + why);
  }

  /**
   * Refuses a fusion after another stage. A pipeline is checked as its user wrote it, before the
   * stages of a view are put in front of it.
   */
  public static void checkPlace(Value stages) {
    FieldCursor stage = (stages.isArray() ? stages.doc() : Doc.EMPTY).fields();
    for (boolean first = true; stage.next(); first = false) {
      String name = !first && stage.value().isDocument() ? stage.value().doc().firstName() : null;
      if (name != null && NAMES.contains(name)) {
        throw new TapdbException(
            AnyErrorCode.of(10170100), name + " can only be the first stage of a pipeline");
      }
    }
  }

  /** The inputs that begin with a search. */
  public List<Pipeline> searches() {
    return inputs.stream()
        .map(FusionInput::pipeline)
        .filter(input -> input.search() != null)
        .toList();
  }

  /**
   * This stage as the source of a pipeline.
   *
   * @param before the stages of a view, or the condition of a join, which each input begins with
   */
  SourceStage reading(String collection, Pipeline before) {
    return new SourceStage() {
      @Override
      public Rows open(StageContext context) {
        return new BlockingRows(new ListRows(List.of()), context.operation()) {
          @Override
          Rows consume() {
            WorkMeter meter = context.operation().meter();
            return new FusionRun(Fusion.this, context)
                .fuse(input -> context.collections().read(collection, after(before, input, meter)));
          }
        };
      }

      @Override
      public boolean addDependencies(Dependencies needed) {
        return true;
      }

      @Override
      public Doc describe() {
        return Fusion.this.describe();
      }
    };
  }

  /** An input with the stages that come before the fusion. */
  private static Pipeline after(Pipeline before, Pipeline input, WorkMeter meter) {
    List<Stage> stages = new ArrayList<>(input.stages());
    boolean onlyFilters = before.stages().stream().allMatch(Match.class::isInstance);
    // a search has to stay the first stage, and conditions can follow it
    stages.addAll(onlyFilters && input.search() != null ? 1 : 0, before.stages());
    if (!onlyFilters && input.search() != null) {
      throw new TapdbException(
          QueryErrorCode.STAGE_NOT_FIRST,
          input.search().name()
              + " in a fusion cannot read a view with other stages than $match. Search the view's"
              + " collection, and put those stages after the search");
    }
    if (!onlyFilters) {
      SearchStages.checkFirst(stages);
    }
    return Pipeline.EMPTY.followedBy(stages, meter);
  }

  @Override
  public Rows apply(Rows rows, StageContext context) {
    return new BlockingRows(rows, context.operation()) {
      @Override
      Rows consume() {
        try (StoredRows stored = new StoredRows(name, context)) {
          for (Doc row = pull(); row != null; row = pull()) {
            stored.add(row);
          }
          return new FusionRun(Fusion.this, context)
              .fuse(input -> input.run(stored.read(), context));
        }
      }
    };
  }

  @Override
  public boolean addDependencies(Dependencies needed) {
    needed.addWhole();
    return false;
  }

  @Override
  public Set<Metadata> givenMetadata() {
    return withDetails ? Set.of(Metadata.SCORE, Metadata.SCORE_DETAILS) : Set.of(Metadata.SCORE);
  }

  @Override
  public Doc describe() {
    return new DocWriter().put(name, specification).build();
  }
}
