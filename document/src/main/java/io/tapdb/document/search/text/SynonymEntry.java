// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.search.text;

import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import java.util.List;

/** One document of a collection of synonyms: a query for any input finds all synonyms. */
public record SynonymEntry(List<String> input, List<String> synonyms) {
  /** Reads a document, which may have further fields. */
  public static SynonymEntry parse(String collection, Doc document) {
    try {
      Spec spec = new Spec(document, "");
      boolean explicit = spec.choice("mappingType", "equivalent", "explicit").equals("explicit");
      List<String> synonyms = words(spec, "synonyms");
      return new SynonymEntry(explicit ? words(spec, "input") : synonyms, synonyms);
    } catch (TapdbException invalid) {
      throw SearchError.of(
          "the synonyms in "
              + collection
              + " have a wrong document with the _id "
              + document.get("_id")
              + ": "
              + invalid.getMessage());
    }
  }

  private static List<String> words(Spec spec, String name) {
    spec.oneOrMore(name);
    return spec.texts(name);
  }
}
