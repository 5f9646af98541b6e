// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.search.text;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * A custom analyzer. Each step is a document with its {@code type} and all its options, checked and
 * with their defaults filled in.
 */
public record AnalyzerChain(
    String name, List<Doc> charFilters, Doc tokenizer, List<Doc> tokenFilters) {
  private static final int MAX_STEPS = 64;
  private static final int MAX_GRAM = 1000;
  private static final int MAX_SHINGLE = 32;
  private static final int MAX_TOKEN = 1024 * 1024;
  private static final int MAX_REPLACEMENT = 255;
  private static final int USUAL_TOKEN = 255;
  private static final Pattern RESERVED = Pattern.compile("(lucene|mongodb|builtin)\\.");
  private static final List<String> DELIMITER_OPTIONS_ON =
      List.of(
          "generateWordParts",
          "generateNumberParts",
          "preserveOriginal",
          "splitOnCaseChange",
          "splitOnNumerics",
          "stemEnglishPossessive");
  private static final List<String> DELIMITER_OPTIONS_OFF =
      List.of("concatenateWords", "concatenateNumbers", "concatenateAll", "ignoreKeywords");
  private static final String[] STEMMERS = {
    "arabic",
    "armenian",
    "basque",
    "catalan",
    "danish",
    "dutch",
    "english",
    "estonian",
    "finnish",
    "french",
    "german",
    "german2",
    "hungarian",
    "irish",
    "italian",
    "lithuanian",
    "norwegian",
    "porter",
    "portuguese",
    "romanian",
    "russian",
    "spanish",
    "swedish",
    "turkish"
  };

  static AnalyzerChain parse(Spec spec) {
    if (RESERVED.matcher(spec.name("name")).lookingAt()) {
      throw spec.invalid("name", "cannot begin with lucene., mongodb. or builtin.");
    }
    if (spec.list("charFilters").size() + spec.list("tokenFilters").size() > MAX_STEPS) {
      throw spec.invalid("has more than " + MAX_STEPS + " filters");
    }
    return new AnalyzerChain(
        spec.name("name"),
        spec.each("charFilters", step -> step(step, AnalyzerChain::charFilter)),
        spec.read("tokenizer", step -> step(step, AnalyzerChain::tokenizer)),
        spec.each("tokenFilters", step -> step(step, AnalyzerChain::tokenFilter)));
  }

  private static Doc step(Spec spec, BiConsumer<Spec, DocWriter> options) {
    DocWriter step = new DocWriter().put("type", spec.text("type"));
    options.accept(spec, step);
    return step.build();
  }

  private static void charFilter(Spec spec, DocWriter step) {
    switch (spec.choice("type", "htmlStrip", "icuNormalize", "mapping", "persian")) {
      case "htmlStrip" -> step.putTexts("ignoredTags", spec.texts("ignoredTags"));
      case "mapping" -> {
        Map<String, String> mappings = spec.named("mappings", AnalyzerChain::replacement);
        if (mappings.isEmpty() || mappings.containsKey("")) {
          throw spec.invalid("mappings", "must map at least one string, and not the empty one");
        }
        step.put("mappings", spec.value("mappings"));
      }
      default -> {}
    }
  }

  private static String replacement(Spec spec, String name) {
    if (spec.text(name).length() > MAX_REPLACEMENT) {
      throw spec.invalid(name, "is longer than " + MAX_REPLACEMENT + " characters");
    }
    return spec.text(name);
  }

  private static void tokenizer(Spec spec, DocWriter step) {
    switch (spec.text("type")) {
      case "standard", "uaxUrlEmail", "whitespace" ->
          step.put("maxTokenLength", spec.integer("maxTokenLength", 1, MAX_TOKEN, USUAL_TOKEN));
      case "edgeGram", "nGram" -> bounds(spec, step, "minGram", "maxGram", 1, MAX_GRAM);
      case "regexSplit" -> pattern(spec, step);
      case "regexCaptureGroup" ->
          step.put("group", spec.integer("group", 0, pattern(spec, step).matcher("").groupCount()));
      case "keyword" -> {}
      default -> throw spec.invalid("type", "is \"" + spec.text("type") + "\", which is unknown");
    }
  }

  private static void tokenFilter(Spec spec, DocWriter step) {
    switch (spec.text("type")) {
      case "asciiFolding" -> originals(spec, step, "originalTokens", "omit", "include");
      case "daitchMokotoffSoundex" -> originals(spec, step, "originalTokens", "include", "omit");
      case "doubleMetaphone" -> {
        originals(spec, step, "originalTokens", "include", "omit");
        step.put("maxCodeLength", spec.integer("maxCodeLength", 1, USUAL_TOKEN, 4));
      }
      case "edgeGram", "nGram" -> {
        bounds(spec, step, "minGram", "maxGram", 1, MAX_GRAM);
        originals(spec, step, "termNotInBounds", "omit", "include");
      }
      case "icuNormalizer" ->
          step.put("form", spec.option("normalizationForm", "nfc", "nfd", "nfkc", "nfkd"));
      case "length" -> {
        int min = spec.integer("min", 0, Integer.MAX_VALUE, 0);
        step.put("min", min)
            .put("max", spec.integer("max", min, Integer.MAX_VALUE, Math.max(min, USUAL_TOKEN)));
      }
      case "regex" -> {
        pattern(spec, step);
        step.put("replacement", replacement(spec, "replacement"))
            .put("all", spec.choice("matches", "all", "first").equals("all"));
      }
      case "shingle" -> bounds(spec, step, "minShingleSize", "maxShingleSize", 2, MAX_SHINGLE);
      case "snowballStemming" -> step.put("stemmerName", spec.choice("stemmerName", STEMMERS));
      case "stopword" -> words(spec, step, "tokens");
      case "wordDelimiterGraph" -> wordDelimiter(spec, step);
      case "englishMinimalStemming",
          "englishPossessive",
          "flattenGraph",
          "icuFolding",
          "keywordRepeat",
          "kStemming",
          "lowercase",
          "porterStemming",
          "removeDuplicates",
          "reverse",
          "spanishPluralStemming",
          "stempel",
          "trim" -> {}
      default -> throw spec.invalid("type", "is \"" + spec.text("type") + "\", which is unknown");
    }
  }

  private static void originals(Spec spec, DocWriter step, String name, String... choices) {
    step.put("originals", spec.option(name, choices).equals("include"));
  }

  private static void bounds(Spec spec, DocWriter step, String min, String max, int from, int to) {
    int least = spec.integer(min, from, to);
    step.put("min", least).put("max", spec.integer(max, least, to));
  }

  private static Pattern pattern(Spec spec, DocWriter step) {
    step.put("pattern", spec.text("pattern"));
    try {
      return Pattern.compile(spec.text("pattern"));
    } catch (PatternSyntaxException malformed) {
      throw spec.invalid("pattern", "is no regular expression: " + malformed.getDescription());
    }
  }

  private static DocWriter words(Spec spec, DocWriter step, String name) {
    spec.value(name);
    return step.putTexts("words", spec.texts(name))
        .put("ignoreCase", spec.flag("ignoreCase", true));
  }

  private static void wordDelimiter(Spec spec, DocWriter step) {
    Value given = spec.has("delimiterOptions") ? spec.raw("delimiterOptions") : Value.of(Doc.EMPTY);
    Spec options = Spec.of(given, spec.placeOf("delimiterOptions"));
    DELIMITER_OPTIONS_ON.forEach(name -> step.put(name, options.flag(name, true)));
    DELIMITER_OPTIONS_OFF.forEach(name -> step.put(name, options.flag(name, false)));
    options.end();
    spec.read("protectedWords", words -> words(words, step, "words"), step);
  }
}
