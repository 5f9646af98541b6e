// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.definitions;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.define.CreateIndexes;
import java.util.Comparator;
import java.util.List;

/**
 * A collection or view.
 *
 * @param options as {@code listCollections} shows them
 */
public record Listed(Namespace namespace, Doc options) {
  /** Collections before views, each by name. */
  public static final Comparator<Listed> ORDER =
      Comparator.comparing(Listed::isView).thenComparing(each -> each.namespace().toString());

  public boolean isView() {
    return options.has("viewOn");
  }

  /** The command that creates it under a name. */
  public Doc create(String name) {
    return new DocWriter().put("create", name).copyAll(options).build();
  }

  /** Those of its listed indexes that do not come with the collection. */
  public List<Doc> secondary(List<Doc> indexes) {
    return indexes.stream()
        .filter(index -> !index.get("name").string().equals("_id_") && !index.has("clustered"))
        .toList();
  }

  /** The command that creates some of its listed indexes again. */
  public Doc createIndexes(String name, List<Doc> indexes) {
    List<Doc> specs = indexes.stream().map(each -> CreateIndexes.repeating(each, options)).toList();
    return new DocWriter().put("createIndexes", name).putDocs("indexes", specs).build();
  }
}
