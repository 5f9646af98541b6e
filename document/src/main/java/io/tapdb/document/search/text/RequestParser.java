// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.search.text;

import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonOrder;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Parses the options that stand beside the operator of {@code $search} or {@code $searchMeta}. */
final class RequestParser {
  private static final int MAX_FACETS = 1000;
  private static final int USUAL_THRESHOLD = 1000;
  private static final List<String> QUERIES =
      Stream.concat(OperatorParser.NAMES.stream(), Stream.of("facet")).toList();

  private final Spec spec;
  private final boolean onlyMeta;
  private final OperatorParser operators = new OperatorParser();
  private Map<String, Facet> facets = Map.of();

  RequestParser(Spec spec, boolean onlyMeta) {
    this.spec = spec;
    this.onlyMeta = onlyMeta;
  }

  TextRequest request() {
    boolean scoreDetails = flag("scoreDetails");
    boolean stored = flag("returnStoredSource");
    Operator operator =
        spec.oneOf(QUERIES).equals("facet")
            ? spec.read("facet", this::collector)
            : operators.operator(spec);
    String scope = spec.read("returnScope", given -> given.name("path"), "");
    if (!scope.isEmpty() && !stored && !onlyMeta) {
      throw spec.invalid("returnScope", "needs returnStoredSource: true");
    }
    // These three steer MongoDB's search processes, and change no result.
    spec.flag("concurrent", false);
    spec.read("tracking", tracking -> tracking.text("searchTerms", ""), "");
    spec.read("searchNodePreference", preference -> preference.text("key"), "");
    return new TextRequest(
        spec.has("index") ? spec.name("index") : "default",
        operator,
        scope,
        spec.read("count", this::counting, counting(new Spec(Doc.EMPTY, "count"))),
        order(),
        spec.read("highlight", RequestParser::highlight, null),
        scoreDetails,
        stored);
  }

  /** For {@code $search} MongoDB's server reads these itself, and has another error. */
  private boolean flag(String name) {
    Value value = spec.raw(name);
    if (!onlyMeta && !value.isMissing() && value.type() != BsonTypes.BOOLEAN) {
      throw new TapdbException(QueryErrorCode.FIELD_NOT_BOOLEAN, name + " must be a boolean");
    }
    return spec.flag(name, false);
  }

  private TextRequest.Counting counting(Spec count) {
    return new TextRequest.Counting(
        onlyMeta || spec.has("count") || !facets.isEmpty(),
        count.option("type", "lowerBound", "total").equals("total"),
        count.integer("threshold", 0, Integer.MAX_VALUE, USUAL_THRESHOLD),
        facets,
        operators.unaffectedFacets());
  }

  private Operator collector(Spec collector) {
    facets = collector.named("facets", (all, name) -> all.read(name, RequestParser::facet));
    if (facets.isEmpty() || facets.size() > MAX_FACETS) {
      throw collector.invalid("facets", "must have 1 to " + MAX_FACETS + " facets");
    }
    return collector.read("operator", operators::operator, new Operator.All());
  }

  private static Facet facet(Spec facet) {
    String type = facet.choice("type", "string", "number", "date");
    if (type.equals("string")) {
      return new Facet.Strings(
          facet.text("path"), facet.integer("numBuckets", 1, Facet.MAX_BUCKETS, 10));
    }
    List<Value> boundaries = facet.oneOrMore("boundaries");
    if (boundaries.size() < 2 || boundaries.size() > Facet.MAX_BUCKETS) {
      throw facet.invalid("boundaries", "must have 2 to " + Facet.MAX_BUCKETS + " values");
    }
    ValueKind kind = type.equals("date") ? ValueKind.DATE : ValueKind.NUMBER;
    for (int i = 0; i < boundaries.size(); i++) {
      Value boundary = boundaries.get(i);
      if (!kind.has(boundary)
          || (boundary.isNumber() && Numbers.isNaN(boundary))
          || (i > 0 && BsonOrder.compare(boundaries.get(i - 1), boundary) >= 0)) {
        throw facet.invalid("boundaries", "must be distinct " + type + "s in ascending order");
      }
    }
    return new Facet.Ranges(facet.text("path"), boundaries, facet.text("default", null));
  }

  private TextRequest.Order order() {
    List<SortKey> keys = SortKey.parseAll(spec);
    if (!spec.has("searchAfter") && !spec.has("searchBefore")) {
      return new TextRequest.Order(keys, null, false);
    }
    String name = spec.oneOf("searchAfter", "searchBefore");
    return new TextRequest.Order(
        keys, PageToken.parse(spec, name, keys), name.equals("searchBefore"));
  }

  private static TextRequest.Highlight highlight(Spec highlight) {
    return new TextRequest.Highlight(
        SearchPath.parseAll(highlight),
        highlight.integer("maxNumPassages", 1, Integer.MAX_VALUE, 5),
        highlight.integer("maxCharsToExamine", 1, Integer.MAX_VALUE, 500_000));
  }
}
