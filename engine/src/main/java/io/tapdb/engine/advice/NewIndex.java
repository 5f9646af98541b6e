// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.advice;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.plan.ScanContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** An ordinary index that a collection does not have. */
public record NewIndex(Namespace namespace, Doc key, Collation collation) {
  /** What an index adds to the insert or the delete of an average document. */
  public record WriteCost(double keys, long bytes) {}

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

  /**
   * The same index of a collection or a twin, even if it is hidden or still being built.
   *
   * @param hasDirection the paths that a twin has all in the same direction, or all in the other
   */
  Optional<IndexEntry> in(CollectionEntry collection, Predicate<String> hasDirection) {
    return collection.shownIndexes().stream()
        .filter(each -> each.collation().equals(collation) && !each.isPartial() && !each.sparse())
        .filter(each -> isTwin(each.keyPattern(), hasDirection))
        .findFirst();
  }

  private boolean isTwin(Doc other, Predicate<String> hasDirection) {
    return new NewIndex(namespace, other, collation).paths().equals(paths())
        && other.values().stream().allMatch(Value::isNumber)
        && paths().stream()
                .filter(hasDirection)
                .map(path -> Numbers.toDouble(other.get(path)) * key.get(path).int32() > 0)
                .distinct()
                .count()
            <= 1;
  }

  /** The keys that it would have for a document, on average in a sample. */
  WriteCost writeCost(int table, DocumentSample sample, ScanContext context) {
    return new SampleKeys(empty(table), sample, context).writeCost();
  }

  /**
   * The index as the planner would see it, with the arrays that a sample has.
   *
   * @throws TapdbException if a document of the sample cannot be in it
   */
  IndexEntry imagined(int table, DocumentSample sample, ScanContext context) {
    IndexEntry empty = empty(table);
    long multikey = new SampleKeys(empty, sample, context).multikey();
    return new IndexEntry(empty.definition(), table, false, multikey);
  }

  private IndexEntry empty(int table) {
    Doc spec =
        new DocWriter()
            .put("v", 2)
            .put("key", key)
            .put("name", "imagined " + table)
            .put(Collation.FIELD, collation.stored())
            .build();
    return IndexEntry.of(spec, table, false);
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
