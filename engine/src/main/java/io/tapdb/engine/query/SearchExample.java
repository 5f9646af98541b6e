// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.query;

import io.tapdb.document.CostlySearch;
import io.tapdb.document.Namespace;
import io.tapdb.document.Operation;
import io.tapdb.document.aggregate.OnePerValue;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.document.filter.FilterExample;
import io.tapdb.document.sort.SortPattern;
import io.tapdb.engine.planner.QuerySpec;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.engine.request.QuerySettings;
import java.util.ArrayList;
import java.util.List;

/**
 * A sample run of a costly query, which a {@link CostlySearch} keeps for the index advisor
 * (unrelated to full-text search). It has enough to plan the query again, on any member.
 *
 * @param work the keys and documents that it examined
 * @param found the rows that it found, with those that it skipped; 0 if that is unknown
 * @param onePerValue set if the query needs only one row for each value of a field, as {@code
 *     distinct} does; otherwise null
 */
public record SearchExample(FindRequest request, long work, long found, OnePerValue onePerValue) {
  /** An index is worth having if it divides the work of a query by more than this. */
  public static final int MIN_GAIN = 4;

  /** Through an index, a row takes a key and a document. */
  public static final int WORK_PER_ROW = 2;

  private static final long SORT_BYTES = 4 << 20;

  /** The totals of a plan so far, and the number of rows after which its reader paused, or 0. */
  record Run(long work, long found, long pausedAt, OnePerValue onePerValue) {}

  /** Encodes a run for {@link #of}; null if its filter has no {@link FilterExample}. */
  static Doc encode(ParsedQuery query, Run run) {
    FindRequest request = query.request();
    QuerySpec spec = query.spec();
    Doc filter = FilterExample.of(spec.filter());
    if (filter == null) {
      return null;
    }
    return new DocWriter()
        .put("db", request.namespace().database())
        .put("coll", request.namespace().collection())
        .copyAll(filter)
        .put("sort", spec.sort() == null ? Doc.EMPTY : spec.sort().describe())
        .put("skip", spec.skipLimit().skip())
        .put("limit", run.pausedAt > 0 ? run.pausedAt : spec.skipLimit().likely().limit())
        .put(Collation.FIELD, spec.collation().stored())
        .put("settings", request.options().settings().document())
        .put("only", run.onePerValue == null ? Value.MISSING : encodeOnePerValue(run.onePerValue))
        .put("work", run.work)
        .put("found", run.found)
        .build();
  }

  private static Value encodeOnePerValue(OnePerValue onePerValue) {
    return Value.of(
        new DocWriter(64)
            .put("path", onePerValue.path().text())
            .put("pick", onePerValue.pick().name())
            .put("order", onePerValue.order() == null ? Doc.EMPTY : onePerValue.order().describe())
            .build());
  }

  private static OnePerValue decodeOnePerValue(Doc onePerValue, Collation collation) {
    Doc order = onePerValue.get("order").doc();
    return new OnePerValue(
        FieldPath.of(onePerValue.get("path").string()),
        OnePerValue.Pick.valueOf(onePerValue.get("pick").string()),
        order.isEmpty() ? null : SortPattern.parse(order, collation));
  }

  /** The query as the planner has seen it. */
  public ParsedQuery parse(Queries queries, Operation operation) {
    ParsedQuery query = queries.parse(request, operation);
    return onePerValue == null ? query : query.withOnly(onePerValue);
  }

  /** The collection that a costly query has read. */
  public static Namespace namespace(CostlySearch search) {
    Doc example = search.example();
    return new Namespace(example.get("db").string(), example.get("coll").string());
  }

  /** The conditions with {@code $regex} in the filter of a costly query, with their options. */
  public static List<Doc> patterns(CostlySearch search) {
    List<Doc> found = new ArrayList<>();
    addPatterns(search.example().get("filter"), found);
    return found;
  }

  private static void addPatterns(Value value, List<Doc> found) {
    if (value.isDocument() && value.doc().get("$regex").isString()) {
      found.add(value.doc());
    } else if (value.isDocument() || value.isArray()) {
      value.doc().values().forEach(each -> addPatterns(each, found));
    }
  }

  /** Decodes the sample of a costly query. */
  public static SearchExample of(CostlySearch search) {
    Doc example = search.example();
    FindRequest request =
        FindRequest.of(
                namespace(search),
                example.get("filter").doc(),
                new FindRequest.Options(false, false, true, SORT_BYTES))
            .withLet(example.get("let").doc())
            .withSort(example.get("sort").doc())
            .withWindow(example.get("skip").int64(), example.get("limit").int64())
            .withCollation(Collation.of(example.get(Collation.FIELD)))
            .withSettings(new QuerySettings(example.get("settings").doc()));
    Value onePerValue = example.get("only");
    return new SearchExample(
        request,
        example.get("work").int64(),
        example.get("found").int64(),
        onePerValue.isMissing()
            ? null
            : decodeOnePerValue(onePerValue.doc(), request.options().effectiveCollation()));
  }
}
