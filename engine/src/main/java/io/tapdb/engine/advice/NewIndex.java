// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.advice;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.collation.Collation;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.plan.ScanContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** An ordinary index that a collection does not have. */
public record NewIndex(Namespace namespace, Doc key, Collation collation) {
  /** Equal for the same index of a collection. */
  String identity() {
    return key + " " + collation;
  }

  List<String> paths() {
    List<String> paths = new ArrayList<>();
    FieldCursor field = key.fields();
    while (field.next()) {
      paths.add(field.name());
    }
    return paths;
  }

  /** Whether this one has the fields of another, in their order, and perhaps more. */
  boolean beginsWith(NewIndex other) {
    List<String> own = paths();
    List<String> others = other.paths();
    return collation.equals(other.collation)
        && own.size() >= others.size()
        && own.subList(0, others.size()).equals(others);
  }

  /**
   * The wildcard index that has all fields beside its one nested field, in that one's place; empty
   * unless it has just one.
   */
  Optional<NewIndex> asWildcard() {
    List<String> nested = paths().stream().filter(path -> path.contains(".")).toList();
    if (nested.size() != 1) {
      return Optional.empty();
    }
    DocWriter wider = new DocWriter(64);
    for (String path : paths()) {
      wider.put(nested.contains(path) ? FieldPath.of(path).first() + ".$**" : path, key.get(path));
    }
    return Optional.of(new NewIndex(namespace, wider.build(), collation));
  }

  /** The same index of a collection, even if it is hidden or still being built. */
  Optional<IndexEntry> in(CollectionEntry collection) {
    return collection.indexesOn(key).stream()
        .filter(each -> each.collation().equals(collation) && !each.isPartial() && !each.sparse())
        .findFirst();
  }

  /**
   * The index as the planner would see it, with the arrays that a sample has.
   *
   * @throws TapdbException if a document of the sample cannot be in it
   */
  IndexEntry imagined(int table, DocumentSample sample, ScanContext context) {
    Doc spec =
        new DocWriter()
            .put("v", 2)
            .put("key", key)
            .put("name", "imagined " + table)
            .put(Collation.FIELD, collation.stored())
            .build();
    IndexEntry empty = IndexEntry.of(spec, table, false);
    long multikey = new SampleKeys(empty, sample, context).multikey();
    return new IndexEntry(empty.definition(), table, false, multikey);
  }

  /**
   * The options with which it has to be created.
   *
   * @param names those of the other indexes of the collection; its own is added
   */
  Doc options(CollectionEntry collection, Set<String> names) {
    DocWriter options = new DocWriter(64);
    if (!collation.equals(collection.collation())) {
      options.put(Collation.FIELD, collation.spec().without("version"));
    }
    String usual =
        paths().stream()
            .map(path -> path + "_" + key.get(path).int32())
            .collect(Collectors.joining("_"));
    String name = usual;
    for (int number = 2; !names.add(name); number++) {
      name = usual + "_" + number;
    }
    return (name.equals(usual) ? options : options.put("name", name)).build();
  }
}
