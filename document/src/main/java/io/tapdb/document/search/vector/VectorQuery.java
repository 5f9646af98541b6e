// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.search.vector;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.ParseContext;
import io.tapdb.document.filter.Always;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.Filters;
import io.tapdb.document.search.SearchQuery;
import java.util.EnumSet;
import java.util.Set;

/**
 * The argument of {@code $vectorSearch}.
 *
 * @param filter tests what has the vector: the document, or one at the nested root
 * @param parentFilter tests the whole document
 * @param scoreMode how the scores of nested vectors are combined; null without {@code
 *     nestedOptions}
 * @param asks what it asks for that does not change the result, but may be refused
 */
public record VectorQuery(
    String index,
    Nearest nearest,
    Filter filter,
    Filter parentFilter,
    ScoreMode scoreMode,
    Set<Extra> asks)
    implements SearchQuery {
  private static final String STAGE = "$vectorSearch";

  /** The score of a document with several vectors. */
  public enum ScoreMode {
    MAX,
    AVERAGE
  }

  /** An option that needs something of the index or of the request. */
  public enum Extra {
    STORED_SOURCE,
    TRACE
  }

  /** Parses the argument. Like MongoDB, it ignores unknown fields. */
  public static VectorQuery parse(Doc argument, ParseContext context) {
    Options options = new Options(STAGE, argument);
    checkLimit(argument.get("limit"));
    Filter filter = filter(options, context);
    String index = options.string("index");
    if (index.isEmpty()) {
      throw options.wrong("index", "must not be empty");
    }
    if (options.has("searchNodePreference")) {
      options.options("searchNodePreference").string("key");
    }
    Set<Extra> asks = EnumSet.noneOf(Extra.class);
    if (options.flag("returnStoredSource")) {
      asks.add(Extra.STORED_SOURCE);
    }
    if (options.has("explainOptions")) {
      checkTrace(options.options("explainOptions"));
      asks.add(Extra.TRACE);
    }
    return new VectorQuery(
        index,
        Nearest.parse(options),
        filter,
        parentFilter(options, context),
        scoreMode(options),
        asks);
  }

  /** These two mistakes have codes of their own. */
  private static void checkLimit(Value limit) {
    if (limit.isMissing()) {
      return;
    }
    if (!limit.isNumber()) {
      throw new TapdbException(AnyErrorCode.of(8575100), STAGE + ": \"limit\" must be a number");
    }
    if ((long) Numbers.toDouble(limit) < 1) {
      throw new TapdbException(AnyErrorCode.of(7912700), STAGE + ": \"limit\" must be positive");
    }
  }

  private static Filter filter(Options options, ParseContext context) {
    Value filter = options.doc().get("filter");
    if (filter.isMissing()) {
      return Always.TRUE;
    }
    if (!filter.isDocument() && !filter.isArray()) {
      throw new TapdbException(AnyErrorCode.of(10065), STAGE + ": \"filter\" must be a document");
    }
    return Filters.parse(Options.in(STAGE + ".filter", filter).doc(), context);
  }

  private static Filter parentFilter(Options options, ParseContext context) {
    Doc filter = options.options("parentFilter").doc();
    try {
      return Filters.parse(filter, context);
    } catch (TapdbException failure) {
      boolean malformed =
          failure.code() == ErrorCode.BAD_VALUE
              || failure.code() == QueryErrorCode.NEAR_NOT_ALLOWED;
      throw malformed
          ? options.wrong("parentFilter", "is wrong: " + failure.getMessage())
          : failure;
    }
  }

  private static ScoreMode scoreMode(Options options) {
    if (!options.has("nestedOptions")) {
      return null;
    }
    Options nested = options.options("nestedOptions").only("scoreMode");
    return nested.word("scoreMode", "max", "avg").equals("max") ? ScoreMode.MAX : ScoreMode.AVERAGE;
  }

  private static void checkTrace(Options trace) {
    trace.only("traceDocumentIds");
    if (trace.elements("traceDocumentIds").stream().anyMatch(Value::isNullish)) {
      throw trace.wrong("traceDocumentIds", "must not contain null");
    }
  }
}
