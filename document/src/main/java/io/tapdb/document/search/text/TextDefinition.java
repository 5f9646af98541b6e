// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.search.text;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.search.LanguageDictionary;
import io.tapdb.document.search.SearchDefinition;
import io.tapdb.document.search.vector.VectorField;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The definition of an index of type {@code search}.
 *
 * @param levels the root under the empty path, and each field of type {@code embeddedDocuments}
 * @param searchAnalyzer for strings that name no analyzer of their own
 * @param analyzers the custom ones, by name
 * @param synonyms by name
 * @param vectors the fields that hold vectors
 */
public record TextDefinition(
    Map<String, Level> levels,
    String searchAnalyzer,
    Map<String, AnalyzerChain> analyzers,
    Map<String, Synonyms> synonyms,
    List<VectorField> vectors,
    Set<LanguageDictionary> dictionaries)
    implements SearchDefinition {
  /** A collection of synonyms, and the analyzer for its words. */
  public record Synonyms(String name, String analyzer, String collection) {}

  public static TextDefinition parse(Doc definition) {
    return new Spec(definition, "").whole(new DefinitionParser()::definition);
  }

  public Level root() {
    return levels.get("");
  }

  @Override
  public boolean reads(String field) {
    return !root().mapping().typesOf(field).isEmpty();
  }

  @Override
  public List<String> synonymSources() {
    return synonyms.values().stream().map(Synonyms::collection).distinct().toList();
  }
}
