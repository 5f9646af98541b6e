// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.expression.ParseContext;
import java.util.Map;

/**
 * The context in which a pipeline is parsed.
 *
 * @param expressions the context of its filters and expressions
 * @param engineStages parsers of stages that the engine implements, by name
 * @param depth the nesting depth of the pipeline
 * @param misplaced the code that refuses a stage which cannot stand in this pipeline
 */
public record PipelineContext(
    ParseContext expressions,
    Map<String, StageParser> engineStages,
    int depth,
    QueryErrorCode misplaced) {
  private static final int MAX_DEPTH = 20;

  public PipelineContext(ParseContext expressions, Map<String, StageParser> engineStages) {
    this(expressions, Map.copyOf(engineStages), 0, QueryErrorCode.STAGE_NOT_FIRST);
  }

  /** Whether a {@code $facet} is around the pipeline, at any depth. */
  boolean isInFacet() {
    return misplaced == QueryErrorCode.FACET_STAGE;
  }

  /** The context of the pipeline inside of a stage, given that stage's code for a misplaced one. */
  PipelineContext deeper(QueryErrorCode ofStage) {
    if (depth >= MAX_DEPTH) {
      throw new TapdbException(
          ErrorCode.MAX_SUB_PIPELINE_DEPTH_EXCEEDED,
          "Maximum number of nested sub-pipelines exceeded. Limit is " + MAX_DEPTH);
    }
    return new PipelineContext(
        expressions, engineStages, depth + 1, isInFacet() ? misplaced : ofStage);
  }

  /** The context of a pipeline that begins with {@code $search}. */
  PipelineContext withSearchMeta() {
    return with(expressions.withSearchMeta());
  }

  PipelineContext with(ParseContext otherExpressions) {
    return new PipelineContext(otherExpressions, engineStages, depth, misplaced);
  }
}
