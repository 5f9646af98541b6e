// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.Rows;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Metadata;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.expression.SearchMeta;
import io.tapdb.document.search.SearchQuery;
import io.tapdb.document.search.syntax.SearchSyntax;
import java.util.Set;

/**
 * {@code $search}, {@code $searchMeta} or {@code $vectorSearch}. It is the first stage of its
 * pipeline, and the engine gives it the hits as its input.
 *
 * @param argument as it was given
 * @param meta where later stages look for {@code $$SEARCH_META}; null unless it is {@code $search}
 */
public record Search(String name, Doc argument, SearchQuery query, SearchMeta meta)
    implements Stage {
  public static final String TEXT = "$search";
  public static final String META = "$searchMeta";
  public static final String VECTOR = "$vectorSearch";

  /** Whether this is the name of such a stage. */
  public static boolean isOne(String name) {
    return TEXT.equals(name) || META.equals(name) || VECTOR.equals(name);
  }

  static Search parse(String name, Value argument, PipelineContext context) {
    boolean isVector = name.equals(VECTOR);
    if (context.isInFacet() || (isVector && context.misplaced() == QueryErrorCode.LOOKUP_STAGE)) {
      throw new TapdbException(
          context.misplaced(),
          name
              + " is not allowed to be used within a "
              + (context.isInFacet() ? "$facet" : "$lookup")
              + " stage");
    }
    if (!argument.isDocument()) {
      throw new TapdbException(
          argument.isArray() || isVector ? ErrorCode.FAILED_TO_PARSE : AnyErrorCode.of(10065),
          name + " takes a document, not " + BsonTypes.name(argument.type()));
    }
    SearchQuery query =
        isVector
            ? SearchSyntax.vectorQuery(argument.doc(), context.expressions())
            : SearchSyntax.textQuery(argument.doc(), name.equals(META), context.expressions());
    return new Search(
        name, argument.doc(), query, name.equals(TEXT) ? context.expressions().searchMeta() : null);
  }

  /** Whether a later stage reads {@code $$SEARCH_META}. */
  public boolean isMetaRead() {
    return meta != null && meta.isRead();
  }

  @Override
  public Set<Metadata> givenMetadata() {
    if (!name.equals(TEXT)) {
      return returnsMeta() ? Set.of() : Set.of(Metadata.VECTOR_SEARCH_SCORE);
    }
    return argument.get("scoreDetails").sameBytes(Value.TRUE)
        ? Set.of(Metadata.SEARCH_SCORE, Metadata.SEARCH_SCORE_DETAILS)
        : Set.of(Metadata.SEARCH_SCORE);
  }

  /** Whether its only row is the document with counts and facets. */
  public boolean returnsMeta() {
    return name.equals(META);
  }

  @Override
  public Rows apply(Rows input, StageContext context) {
    return input;
  }

  @Override
  public boolean addDependencies(Dependencies needed) {
    return false;
  }

  @Override
  public Doc describe() {
    return new DocWriter().put(name, argument).build();
  }
}
