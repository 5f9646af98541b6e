// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.search.text;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.search.LanguageDictionary;
import io.tapdb.document.search.vector.VectorField;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Parses one definition of type {@code search}, and fills in its defaults. */
final class DefinitionParser {
  private static final int MAX_FIELDS = 10_000;

  private static final int MAX_LEVELS = 100;
  private static final int MAX_AUTOCOMPLETE_GRAM = 255;
  private static final List<String> OLD_FACETS = List.of("stringFacet", "numberFacet", "dateFacet");
  private static final List<String> NOT_IN_TYPE_SETS =
      List.of("document", "embeddedDocuments", "vector", "knnVector");

  private final Map<String, AnalyzerChain> analyzers = new LinkedHashMap<>();
  private final Map<String, List<Indexed>> typeSets = new HashMap<>();
  private final Map<String, Level> levels = new LinkedHashMap<>();
  private final List<VectorField> vectors = new ArrayList<>();
  private final Set<LanguageDictionary> dictionaries = EnumSet.noneOf(LanguageDictionary.class);
  private String analyzer;
  private String searchAnalyzer;
  private int fields;
  private int embedding;

  TextDefinition definition(Spec spec) {
    for (AnalyzerChain chain : spec.each("analyzers", AnalyzerChain::parse)) {
      addOnce(analyzers, chain.name(), chain, "analyzers");
      if (chain.tokenFilters().stream()
          .anyMatch(step -> step.get("type").string().equals("stempel"))) {
        dictionaries.add(LanguageDictionary.POLISH);
      }
    }
    analyzer = analyzerName(spec, "analyzer", AnalyzerNames.STANDARD);
    searchAnalyzer = analyzerName(spec, "searchAnalyzer", analyzer);
    for (Map.Entry<String, List<Indexed>> set : spec.each("typeSets", this::typeSet)) {
      addOnce(typeSets, set.getKey(), set.getValue(), "typeSets");
    }
    if (!spec.has("mappings")) {
      // the tests of MongoDB's drivers expect exactly this text
      throw SearchError.of("Attribute mappings missing.");
    }
    Mapping root = spec.read("mappings", mappings -> mapping(mappings, ""));
    levels.put("", new Level("", root, StoredSource.parse(spec, true)));
    Map<String, TextDefinition.Synonyms> synonyms = new LinkedHashMap<>();
    for (TextDefinition.Synonyms each : spec.each("synonyms", this::synonyms)) {
      addOnce(synonyms, each.name(), each, "synonyms");
    }
    // These two tune MongoDB's files, and change no result.
    spec.integer("numPartitions", 1, 64, 1);
    SortKey.parseAll(spec);
    return new TextDefinition(
        levels, searchAnalyzer, analyzers, synonyms, List.copyOf(vectors), dictionaries);
  }

  private static <T> void addOnce(Map<String, T> all, String name, T value, String place) {
    if (all.put(name, value) != null) {
      throw SearchError.of('"' + place + "\" has the name \"" + name + "\" twice");
    }
  }

  private String analyzerName(Spec spec, String field, String otherwise) {
    String name = spec.text(field, otherwise);
    if (!analyzers.containsKey(name)) {
      AnalyzerNames.check(spec, field, name);
      LanguageDictionary.of(name).ifPresent(dictionaries::add);
    }
    return name;
  }

  private TextDefinition.Synonyms synonyms(Spec spec) {
    return new TextDefinition.Synonyms(
        spec.name("name"),
        analyzerName(spec, "analyzer", spec.text("analyzer")),
        spec.read("source", source -> source.name("collection")));
  }

  private Map.Entry<String, List<Indexed>> typeSet(Spec spec) {
    spec.oneOrMore("types");
    return Map.entry(spec.name("name"), types(spec, "types", null));
  }

  private Mapping mapping(Spec spec, String prefix) {
    Mapping mapping = new Mapping(dynamic(spec));
    Map<String, List<Indexed>> named =
        spec.named("fields", (field, name) -> field(field, name, prefix + name));
    // A dotted name adds to the subdocument that a shorter name may define.
    named.keySet().stream()
        .sorted(Comparator.comparingInt(String::length))
        .forEach(name -> mapping.add(name, named.get(name)));
    return mapping;
  }

  private List<Indexed> field(Spec spec, String name, String path) {
    if (name.isEmpty() || path.length() > Mapping.MAX_PATH_CHARS) {
      throw spec.invalid(
          name, "must have a path of 1 to " + Mapping.MAX_PATH_CHARS + " characters");
    }
    return types(spec, name, path);
  }

  private List<Indexed> dynamic(Spec spec) {
    if (spec.raw("dynamic").isDocument()) {
      String name = spec.read("dynamic", dynamic -> dynamic.text("typeSet"));
      if (!typeSets.containsKey(name)) {
        throw spec.invalid("dynamic", "names the typeSet \"" + name + "\", which is not defined");
      }
      return typeSets.get(name);
    }
    if (!spec.flag("dynamic", false)) {
      return List.of();
    }
    return List.of(
        text(new Spec(Doc.EMPTY, ""), false),
        new Indexed.Numeric(false, true, true),
        new Indexed.Plain(ValueKind.DATE),
        new Indexed.Plain(ValueKind.BOOLEAN),
        new Indexed.Plain(ValueKind.OBJECT_ID),
        new Indexed.Plain(ValueKind.UUID));
  }

  /**
   * Reads the types of a field.
   *
   * @param path null in a typeSet
   */
  private List<Indexed> types(Spec parent, String name, String path) {
    Map<String, Indexed> byName = new LinkedHashMap<>();
    for (Map.Entry<String, Indexed> type :
        parent.each(name, spec -> Map.entry(spec.text("type"), type(spec, path)))) {
      String typeName = type.getKey().equals("knnVector") ? "vector" : type.getKey();
      addOnce(byName, typeName, type.getValue(), parent.placeOf(name));
    }
    // An old type for facets stands for its successor, unless that is there too.
    List<String> successors = List.of("token", "number", "date");
    for (int i = 0; i < successors.size(); i++) {
      if (byName.containsKey(successors.get(i))) {
        byName.remove(OLD_FACETS.get(i));
      }
    }
    return List.copyOf(byName.values());
  }

  private Indexed type(Spec spec, String path) {
    String type = spec.text("type");
    if (path == null && NOT_IN_TYPE_SETS.contains(type)) {
      throw spec.invalid("type", "cannot be " + type + " in a typeSet");
    }
    count(spec);
    return switch (type) {
      case "string" -> text(spec, true);
      case "autocomplete" -> autocomplete(spec);
      case "token" ->
          new Indexed.Token(spec.option("normalizer", "none", "lowercase").equals("lowercase"));
      case "stringFacet" -> new Indexed.Token(false);
      case "number", "numberFacet" -> numeric(spec);
      case "date", "dateFacet" -> new Indexed.Plain(ValueKind.DATE);
      case "boolean" -> new Indexed.Plain(ValueKind.BOOLEAN);
      case "objectId" -> new Indexed.Plain(ValueKind.OBJECT_ID);
      case "uuid" -> new Indexed.Plain(ValueKind.UUID);
      case "geo" -> new Indexed.Geo(spec.flag("indexShapes", false));
      case "document" -> new Indexed.Nested(mapping(spec, path + "."));
      case "embeddedDocuments" -> embedded(spec, path);
      case "vector", "knnVector" -> vector(spec, path);
      default -> throw spec.invalid("type", "is \"" + type + "\", which is no type of a field");
    };
  }

  private void count(Spec spec) {
    if (++fields > MAX_FIELDS) {
      throw spec.invalid("is one too many: a definition names at most " + MAX_FIELDS + " fields");
    }
  }

  private Indexed.Text text(Spec spec, boolean mayHaveMulti) {
    String own = analyzerName(spec, "analyzer", analyzer);
    spec.flag("store", true);
    return new Indexed.Text(
        own,
        analyzerName(spec, "searchAnalyzer", spec.has("analyzer") ? own : searchAnalyzer),
        switch (spec.option("indexOptions", "offsets", "positions", "freqs", "docs")) {
          case "docs" -> Indexed.Detail.DOCS;
          case "freqs" -> Indexed.Detail.FREQS;
          default -> Indexed.Detail.POSITIONS;
        },
        spec.option("norms", "include", "omit").equals("include"),
        spec.integer("ignoreAbove", 1, Integer.MAX_VALUE, Integer.MAX_VALUE),
        scoring(spec),
        mayHaveMulti
            ? spec.named("multi", (multi, name) -> multi.read(name, this::alternative))
            : Map.of());
  }

  private Indexed.Text alternative(Spec spec) {
    spec.choice("type", "string");
    count(spec);
    return text(spec, false);
  }

  private static Indexed.Scoring scoring(Spec spec) {
    return switch (spec.read(
        "similarity", given -> given.choice("type", "bm25", "boolean", "stableTfl"), "bm25")) {
      case "boolean" -> Indexed.Scoring.BOOLEAN;
      case "stableTfl" -> Indexed.Scoring.STABLE_TFL;
      default -> Indexed.Scoring.BM25;
    };
  }

  private Indexed autocomplete(Spec spec) {
    int min = spec.integer("minGrams", 1, MAX_AUTOCOMPLETE_GRAM, 2);
    int max = spec.integer("maxGrams", 1, MAX_AUTOCOMPLETE_GRAM, 15);
    if (min > max) {
      throw spec.invalid("minGrams", "cannot be greater than maxGrams");
    }
    return new Indexed.Autocomplete(
        analyzerName(spec, "analyzer", AnalyzerNames.STANDARD),
        switch (spec.option("tokenization", "edgeGram", "rightEdgeGram", "nGram")) {
          case "edgeGram" -> Indexed.Grams.AT_START;
          case "rightEdgeGram" -> Indexed.Grams.AT_END;
          default -> Indexed.Grams.ANYWHERE;
        },
        min,
        max,
        spec.flag("foldDiacritics", true),
        scoring(spec));
  }

  private static Indexed numeric(Spec spec) {
    boolean integers = spec.flag("indexIntegers", true);
    boolean doubles = spec.flag("indexDoubles", true);
    if (!integers && !doubles) {
      throw spec.invalid("must have indexIntegers or indexDoubles");
    }
    boolean whole = spec.option("representation", "double", "int64").equals("int64");
    return new Indexed.Numeric(whole, integers, doubles);
  }

  private Indexed embedded(Spec spec, String path) {
    embedding++;
    Level level = new Level(path, mapping(spec, path + "."), StoredSource.parse(spec, false));
    embedding--;
    addOnce(levels, path, level, "embeddedDocuments");
    if (levels.size() > MAX_LEVELS) {
      throw spec.invalid("is one too many: at most " + MAX_LEVELS + " are embeddedDocuments");
    }
    return new Indexed.Embedded(level);
  }

  private Indexed vector(Spec spec, String path) {
    if (embedding > 0) {
      throw spec.invalid("cannot be a vector, because it lies in embeddedDocuments");
    }
    VectorField field = VectorField.ofMapping(path, spec.leavingAll());
    vectors.add(field);
    return new Indexed.Vector(field);
  }
}
