// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.sort.SortPattern;
import java.util.List;

/** Stages that are shorthands for other stages: {@code $count} and {@code $sortByCount}. */
final class CountStages {
  private CountStages() {}

  static List<Stage> count(Value specification, PipelineContext context) {
    if (!specification.isString()) {
      throw new TapdbException(
          QueryErrorCode.COUNT_NOT_STRING, "the count field must be a non-empty string");
    }
    String field = specification.string();
    if (field.isEmpty()) {
      throw new TapdbException(
          QueryErrorCode.COUNT_EMPTY, "the count field must be a non-empty string");
    }
    if (field.startsWith("$")) {
      throw new TapdbException(
          QueryErrorCode.COUNT_WITH_DOLLAR, "the count field cannot be a $-prefixed path");
    }
    if (field.indexOf('\0') >= 0) {
      throw new TapdbException(
          AnyErrorCode.of(40159), "the count field cannot contain a null byte");
    }
    if (field.indexOf('.') >= 0) {
      throw new TapdbException(QueryErrorCode.COUNT_WITH_DOT, "the count field cannot contain '.'");
    }
    if (field.equals("_id")) {
      throw new TapdbException(AnyErrorCode.of(15948), "the count field cannot be '_id'");
    }
    Doc group = new DocWriter().putNull("_id").open(field).put("$sum", 1).close().build();
    Doc project = new DocWriter().put("_id", 0).build();
    return List.of(
        Group.parse(Value.of(group), context), ProjectionStage.project(Value.of(project), context));
  }

  static List<Stage> sortByCount(Value specification, PipelineContext context) {
    boolean path = specification.isString() && specification.string().startsWith("$");
    String first = specification.isDocument() ? specification.doc().firstName() : null;
    if (specification.isDocument() && (first == null || !first.startsWith("$"))) {
      throw new TapdbException(
          AnyErrorCode.of(40147),
          "the sortByCount field must be defined as a $-prefixed path or an expression inside an"
              + " object");
    }
    if (specification.isString() && !path) {
      throw new TapdbException(
          AnyErrorCode.of(40148),
          "the sortByCount field must be defined as a $-prefixed path or an expression inside an"
              + " object");
    }
    if (!specification.isString() && !specification.isDocument()) {
      throw new TapdbException(
          AnyErrorCode.of(40149),
          "the sortByCount field must be specified as a string or as an object");
    }
    Doc group =
        new DocWriter().put("_id", specification).open("count").put("$sum", 1).close().build();
    return List.of(
        Group.parse(Value.of(group), context),
        new Sort(
            SortPattern.parse(
                new DocWriter().put("count", -1).build(), context.expressions().collation()),
            0));
  }
}
