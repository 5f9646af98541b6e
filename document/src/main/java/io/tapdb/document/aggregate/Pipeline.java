// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.Rows;
import io.tapdb.document.TapdbException;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Metadata;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.expression.ExpressionText;
import io.tapdb.document.expression.ParseCost;
import io.tapdb.document.filter.SearchFilters;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** A parsed pipeline. Immutable and reusable. */
public final class Pipeline {
  /** The pipeline without stages. */
  public static final Pipeline EMPTY = new Pipeline(List.of());

  private static final int MAX_STAGES = 1000;

  private final List<Stage> stages;

  private Pipeline(List<Stage> stages) {
    this.stages = List.copyOf(stages);
  }

  /** Parses and optimizes an array of stages. */
  public static Pipeline parse(Value array, PipelineContext context) {
    if (!array.isArray()) {
      throw new TapdbException(
          ErrorCode.TYPE_MISMATCH, "'pipeline' option must be specified as an array");
    }
    if (context.depth() == 0) {
      context.expressions().cost().add(ParseCost.of(array));
    } else {
      Fusion.checkPlace(array);
    }
    PipelineContext inside = beginsWith(array, "$search") ? context.withSearchMeta() : context;
    List<Stage> stages = new ArrayList<>();
    FieldCursor element = array.doc().fields();
    for (int i = 0; element.next(); i++) {
      if (i == MAX_STAGES) {
        throw new TapdbException(
            QueryErrorCode.PIPELINE_TOO_LONG,
            "Pipeline length must be no longer than " + MAX_STAGES + " stages.");
      }
      stages.addAll(stage(element.value(), inside));
      checkSource(stages);
    }
    checkOutput(stages);
    SearchStages.checkFirst(stages);
    checkScores(stages);
    return new Pipeline(
        PipelineOptimizer.arrange(stages, context.expressions().operation().meter()));
  }

  /** A plan checks what is read of a collection; the rows of these stages come from no plan. */
  private static void checkScores(List<Stage> stages) {
    for (int i = 0; i < stages.size(); i++) {
      if (stages.get(i) instanceof SourceStage || stages.get(i) instanceof Fusion) {
        SearchFilters.checkNoScores(metadataRead(stages.subList(i, stages.size())));
      }
    }
  }

  /** Whether a stage of that name can be parsed. */
  static boolean isStage(String name, PipelineContext context) {
    return Stages.BY_NAME.containsKey(name) || context.engineStages().containsKey(name);
  }

  private static void checkOutput(List<Stage> stages) {
    for (int i = 0; i + 1 < stages.size(); i++) {
      if (stages.get(i) instanceof OutputStage output) {
        throw new TapdbException(
            QueryErrorCode.STAGE_NOT_LAST,
            output.name() + " can only be the final stage in the pipeline");
      }
    }
  }

  private static void checkSource(List<Stage> stages) {
    for (int i = 1; i < stages.size(); i++) {
      if (stages.get(i) instanceof SourceStage || stages.get(i) instanceof Search) {
        throw new TapdbException(
            QueryErrorCode.STAGE_NOT_FIRST,
            stages.get(i).describe().firstName()
                + " is only valid as the first stage in a pipeline.");
      }
    }
  }

  private static List<Stage> stage(Value element, PipelineContext context) {
    if (!element.isDocument()) {
      throw new TapdbException(
          ErrorCode.TYPE_MISMATCH, "Each element of the 'pipeline' array must be an object");
    }
    Doc specification = element.doc();
    if (specification.size() != 1) {
      throw new TapdbException(
          QueryErrorCode.PIPELINE_STAGE_SPEC,
          "A pipeline stage specification object must contain exactly one field.");
    }
    String name = specification.firstName();
    StageParser parser = Stages.BY_NAME.get(name);
    if (parser == null) {
      parser = context.engineStages().get(name);
    }
    if (parser == null) {
      throw UnparsedStages.refusal(name, context);
    }
    return parser.parse(specification.get(name), context);
  }

  /**
   * Whether stages that are not parsed have an operator that {@linkplain ExpressionText#varies
   * varies}, {@code $sample} or {@code $sampleRate}.
   */
  public static boolean mayBeRandom(Value stages) {
    return ExpressionText.varies(stages) || ExpressionText.mentions(stages, "$sample");
  }

  /** A pipeline of stages that are optimized already, such as the end of another. */
  static Pipeline of(List<Stage> stages) {
    return new Pipeline(stages);
  }

  /** The stages of this pipeline and then those of another, optimized together. */
  public Pipeline followedBy(Pipeline rest, WorkMeter meter) {
    return followedBy(rest.stages, meter);
  }

  Pipeline followedBy(List<Stage> rest, WorkMeter meter) {
    List<Stage> both = new ArrayList<>(stages);
    both.addAll(rest);
    checkSource(both);
    return new Pipeline(PipelineOptimizer.arrange(both, meter));
  }

  public List<Stage> stages() {
    return stages;
  }

  /** Whether it has a fusion of the documents of its collection, and needs {@link #fusing}. */
  public boolean fuses() {
    return fusionAt() >= 0 && !hasSource();
  }

  /** The fusion of a pipeline that {@link #fuses}. */
  public Fusion fusion() {
    return (Fusion) stages.get(fusionAt());
  }

  private int fusionAt() {
    int at = stages.size() - 1;
    while (at >= 0 && !(stages.get(at) instanceof Fusion)) {
      at--;
    }
    return at;
  }

  /** The pipeline with its fusion as the source, which reads a collection once for each input. */
  public Pipeline fusing(String collection) {
    int at = fusionAt();
    List<Stage> rest = new ArrayList<>(stages.subList(at, stages.size()));
    rest.set(0, fusion().reading(collection, of(stages.subList(0, at))));
    return of(rest);
  }

  /** Whether the pipeline starts with a stage that produces rows without input. */
  public boolean hasSource() {
    return !stages.isEmpty() && stages.getFirst() instanceof SourceStage;
  }

  /** The first stage if it queries a search index, otherwise null. */
  public Search search() {
    return !stages.isEmpty() && stages.getFirst() instanceof Search search ? search : null;
  }

  /** The pipeline without its first stage. */
  public Pipeline afterFirst() {
    return new Pipeline(stages.subList(1, stages.size()));
  }

  /**
   * What a stage that joins names as its collection if it gives none.
   *
   * @param stages its own pipeline, or null
   * @return null unless that begins with {@code $documents}, and so reads no collection
   */
  static String noCollection(Value stages) {
    return stages != null && beginsWith(stages, "$documents") ? "$documents" : null;
  }

  private static boolean beginsWith(Value stages, String name) {
    Value first = stages.isArray() ? stages.doc().get("0") : Value.MISSING;
    return first.isDocument() && first.doc().has(name);
  }

  /** The last stage if it writes the rows to a collection, otherwise null. */
  public OutputStage output() {
    return !stages.isEmpty() && stages.getLast() instanceof OutputStage output ? output : null;
  }

  /** The pipeline without its {@link #output}. */
  public Pipeline withoutOutput() {
    return output() == null ? this : new Pipeline(stages.subList(0, stages.size() - 1));
  }

  /**
   * Checks a pipeline inside of another stage, which must not write.
   *
   * @param message what follows the name of a stage that writes
   */
  Pipeline withoutWriting(QueryErrorCode code, String message) {
    if (output() != null) {
      throw new TapdbException(code, output().name() + message);
    }
    return this;
  }

  /**
   * Runs the pipeline.
   *
   * @param input the input rows, closed together with the result
   */
  public Rows run(Rows input, StageContext context) {
    Rows rows = input;
    for (int i = 0; i < stages.size(); i++) {
      int from = i;
      rows =
          stages.get(i) instanceof Unwind unwind
              ? unwind.apply(rows, context, () -> dependencies(from))
              : stages.get(i).apply(rows, context);
    }
    return rows;
  }

  /** The paths of the input rows that affect the result. */
  public Dependencies dependencies() {
    return dependencies(0);
  }

  /** The same for the input of a later stage. */
  private Dependencies dependencies(int from) {
    Dependencies needed = new Dependencies();
    int at = from;
    while (at < stages.size() && stages.get(at).givenMetadata().isEmpty()) {
      if (stages.get(at++).addDependencies(needed)) {
        // metadata outlasts the stages that replace all fields
        metadataRead(stages.subList(at, stages.size())).forEach(needed::add);
        return needed;
      }
    }
    metadataRead(stages.subList(at, stages.size())).forEach(needed::add);
    needed.addWhole();
    return needed;
  }

  /**
   * The same without the fields that stages replace before any reads them. Such a field of the
   * input decides only where the new one stands among the others.
   */
  Dependencies neededValues() {
    return neededValues(stages);
  }

  /** Those of them that are not only sorted by. */
  Dependencies shownValues() {
    return neededValues(stages.stream().filter(stage -> !(stage instanceof Sort)).toList());
  }

  private Dependencies neededValues(List<Stage> reading) {
    Dependencies all = dependencies();
    Dependencies needed = new Dependencies();
    Set<String> replaced = new HashSet<>();
    for (Stage stage : all.isWhole() ? List.<Stage>of() : reading) {
      Dependencies read = new Dependencies();
      boolean isLast = stage.addNeededValues(read);
      read.paths().stream()
          .filter(path -> !replaced.contains(FieldPath.of(path).first()))
          .forEach(needed::add);
      if (isLast) {
        return needed;
      }
      replaced.addAll(stage.replacedFields());
    }
    return all;
  }

  /** The metadata that the stages after the first read, and that none of those gives. */
  public Set<Metadata> metadataReadAfterFirst() {
    return metadataRead(stages.subList(1, stages.size()));
  }

  /** The metadata that stages read of their input. */
  private static Set<Metadata> metadataRead(List<Stage> stages) {
    Dependencies read = new Dependencies();
    for (Stage stage : stages.reversed()) {
      read.removeGiven(stage.givenMetadata());
      stage.addDependencies(read);
    }
    return read.metadata();
  }

  /** Splits the pipeline into a find and the remaining stages. */
  public PushedDownFind findPart() {
    return PushedDownFind.of(stages);
  }

  /** The stages as an array, for explain. */
  public Value describe() {
    DocWriter array = DocWriter.array();
    stages.forEach(stage -> array.add(stage.describe()));
    return array.buildArray();
  }

  @Override
  public String toString() {
    return describe().toString();
  }
}
