// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.definitions;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.define.CreateIndexes;
import io.tapdb.replica.link.feed.NamedReader;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * All that defines a collection or view.
 *
 * @param indexes by name, without the one on {@code _id}
 * @param readers the names of its named readers
 */
record Definition(Listed listed, Map<String, Doc> indexes, List<String> readers) {
  private static final Set<String> FIELDS = Set.of("ns", "options", "indexes", "readers");

  /** Asks for the indexes of a collection. */
  static Definition of(Listed listed, Endpoint at) {
    Map<String, Doc> indexes = new LinkedHashMap<>();
    if (!listed.isView()) {
      Doc list = new DocWriter().put("listIndexes", listed.namespace().collection()).build();
      for (Doc index : at.all(listed.namespace().database(), list)) {
        String name = index.get("name").string();
        if (!name.equals("_id_") && !index.has("clustered")) {
          indexes.put(name, CreateIndexes.repeating(index.without("v"), listed.options()));
        }
      }
    }
    return new Definition(
        listed, indexes, listed.isView() ? List.of() : Readers.named(at, listed.namespace()));
  }

  /** Reads the content of a file. */
  static Definition parse(Doc file) {
    if (!file.get("ns").isString() || !FIELDS.containsAll(Docs.names(file))) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE,
          "it must have \"ns\", and may have \"options\", \"indexes\" and \"readers\"");
    }
    Listed listed =
        new Listed(Namespace.parse(file.get("ns").string()), Docs.part(file, "options"));
    return new Definition(listed, Docs.byName(file, "indexes", "name"), readers(file, listed));
  }

  private static List<String> readers(Doc file, Listed of) {
    Map<String, Doc> readers = Docs.byName(file, "readers", "name");
    if (readers.values().stream().anyMatch(reader -> reader.size() > 1 || of.isView())) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE, "a reader has nothing but \"name\", and a view has no readers");
    }
    return readers.keySet().stream()
        .map(name -> new NamedReader(of.namespace(), name).name())
        .toList();
  }

  Namespace namespace() {
    return listed.namespace();
  }

  Doc toDoc() {
    List<Doc> named =
        readers.stream().map(name -> new DocWriter().put("name", name).build()).toList();
    return new DocWriter()
        .put("ns", namespace().toString())
        .put("options", listed.options())
        .put("indexes", listed.isView() ? Value.MISSING : Docs.array(indexes.values()))
        .put("readers", named.isEmpty() ? Value.MISSING : Docs.array(named))
        .build();
  }
}
