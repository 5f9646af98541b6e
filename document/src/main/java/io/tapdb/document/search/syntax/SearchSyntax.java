// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.search.syntax;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.expression.ParseContext;
import io.tapdb.document.search.SearchDefinition;
import io.tapdb.document.search.SearchQuery;
import io.tapdb.document.search.text.TextDefinition;
import io.tapdb.document.search.text.TextRequest;
import io.tapdb.document.search.vector.VectorDefinition;
import io.tapdb.document.search.vector.VectorQuery;

/** Parses the definitions of search indexes and the stages that query them. */
public final class SearchSyntax {
  public static final String TEXT_TYPE = "search";
  public static final String VECTOR_TYPE = "vectorSearch";

  private SearchSyntax() {}

  /** Parses a definition of type {@code search}. */
  public static SearchDefinition textDefinition(Doc definition) {
    return TextDefinition.parse(definition);
  }

  /** Parses the argument of {@code $search}, or of {@code $searchMeta}, which returns no hits. */
  public static SearchQuery textQuery(Doc argument, boolean onlyMeta, ParseContext context) {
    return TextRequest.parse(argument, onlyMeta);
  }

  /** Parses a definition of either type. */
  public static SearchDefinition definition(String type, Doc definition) {
    return type.equals(VECTOR_TYPE) ? vectorDefinition(definition) : textDefinition(definition);
  }

  /** Parses a definition of type {@code vectorSearch}. */
  public static SearchDefinition vectorDefinition(Doc definition) {
    return VectorDefinition.parse(definition);
  }

  /** Parses the argument of {@code $vectorSearch}. */
  public static SearchQuery vectorQuery(Doc argument, ParseContext context) {
    return VectorQuery.parse(argument, context);
  }
}
