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
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What the file of a collection or view has.
 *
 * @param shape its indexes are as {@code createIndexes} takes them
 * @param readers the names of its named readers
 */
record CollectionFile(Shape shape, List<String> readers) {
  private static final Set<String> FIELDS = Set.of("ns", "options", "indexes", "readers");

  /** Asks for the indexes and readers of a collection. */
  static CollectionFile of(Shape listed, Endpoint at) {
    if (listed.isView()) {
      return new CollectionFile(listed, List.of());
    }
    List<Doc> indexes = at.all(listed.name().database(), listed.command("listIndexes").build());
    indexes.replaceAll(index -> CreateIndexes.repeating(index.without("v"), listed.options()));
    return new CollectionFile(listed.withIndexes(indexes), Readers.named(at, listed.name()));
  }

  /** Reads the content of a file. */
  static CollectionFile parse(Doc file) {
    if (!file.get("ns").isString() || !FIELDS.containsAll(Docs.names(file))) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE,
          "it must have \"ns\", and may have \"options\", \"indexes\" and \"readers\"");
    }
    Shape shape =
        new Shape(
            Namespace.parse(file.get("ns").string()),
            Value.MISSING,
            Docs.part(file, "options"),
            List.copyOf(Docs.byName(file, "indexes", "name").values()));
    return new CollectionFile(shape, readers(file, shape));
  }

  private static List<String> readers(Doc file, Shape of) {
    Map<String, Doc> readers = Docs.byName(file, "readers", "name");
    if (readers.values().stream().anyMatch(reader -> reader.size() > 1 || of.isView())) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE, "a reader has nothing but \"name\", and a view has no readers");
    }
    return readers.keySet().stream().map(name -> new NamedReader(of.name(), name).name()).toList();
  }

  Namespace name() {
    return shape.name();
  }

  Doc toDoc() {
    List<Doc> named =
        readers.stream().map(name -> new DocWriter().put("name", name).build()).toList();
    return new DocWriter()
        .put("ns", name().toString())
        .put("options", shape.options())
        .put("indexes", shape.isView() ? Value.MISSING : Docs.array(shape.indexes()))
        .put("readers", named.isEmpty() ? Value.MISSING : Docs.array(named))
        .build();
  }
}
