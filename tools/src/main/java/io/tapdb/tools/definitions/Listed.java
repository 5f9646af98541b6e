// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.definitions;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocEdits;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.define.CreateIndexes;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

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
    return new DocWriter().put("create", name).copyAll(portable(options)).build();
  }

  /**
   * Without the version of its collation, which is that of the ICU that a server was built with.
   */
  private static Doc portable(Doc definition) {
    Value collation = definition.get("collation");
    return collation.isDocument()
        ? DocEdits.with(definition, "collation", Value.of(collation.doc().without("version")))
        : definition;
  }

  /** The listed indexes that do not come with the collection. */
  public List<Doc> secondary(List<Doc> indexes) {
    return indexes.stream()
        .filter(index -> !index.get("name").string().equals("_id_") && !index.has("clustered"))
        .toList();
  }

  /**
   * The command that drops the index that a new time series collection gets, if one of its listed
   * indexes has taken that one's place under another name, as is usual before MongoDB 6.3.
   */
  public Optional<Doc> dropDisplacedIndex(String name, List<Doc> indexes) {
    Doc series = Docs.part(options, "timeseries");
    if (!series.has("metaField")) {
      return Optional.empty();
    }
    String meta = series.get("metaField").string();
    String time = series.get("timeField").string();
    Value key = Value.of(new DocWriter().put(meta, 1).put(time, 1).build());
    Value usual = Value.of(meta + "_1_" + time + "_1");
    boolean isDisplaced =
        indexes.stream().anyMatch(each -> Docs.same(each.get("key"), key))
            && indexes.stream().noneMatch(each -> each.get("name").sameBytes(usual));
    return isDisplaced
        ? Optional.of(new DocWriter().put("dropIndexes", name).put("index", usual).build())
        : Optional.empty();
  }

  /** The command that creates some of its listed indexes again. */
  public Doc createIndexes(String name, List<Doc> indexes) {
    List<Doc> specs =
        indexes.stream().map(each -> CreateIndexes.repeating(portable(each), options)).toList();
    return new DocWriter().put("createIndexes", name).putDocs("indexes", specs).build();
  }
}
