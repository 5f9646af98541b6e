// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.LeftOut;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;

/** Says why a stage that has no parser is refused: it is misplaced, left out, or unknown. */
final class UnparsedStages {

  private static final String STREAM = "$changeStream";
  private static final String SPLIT = "$changeStreamSplitLargeEvent";

  private UnparsedStages() {}

  static TapdbException refusal(String name, PipelineContext context) {
    if (!ReportStage.isOne(name) && !name.equals(STREAM) && !name.equals(SPLIT)) {
      return new TapdbException(
          QueryErrorCode.UNRECOGNIZED_STAGE,
          "Unrecognized pipeline stage name: '" + name + "'" + LeftOut.because(name));
    }
    if (context.isInFacet()) {
      return new TapdbException(
          context.misplaced(), name + " is not allowed to be used within a $facet stage");
    }
    if (name.equals(SPLIT)) {
      return new TapdbException(
          ErrorCode.ILLEGAL_OPERATION,
          name + " is only valid as the last stage of a change stream");
    }
    return new TapdbException(
        name.equals(STREAM) ? context.misplaced() : QueryErrorCode.STAGE_NOT_FIRST,
        name
            + " is only valid as the first stage of a pipeline, not in a view, and cannot be"
            + " explained");
  }
}
