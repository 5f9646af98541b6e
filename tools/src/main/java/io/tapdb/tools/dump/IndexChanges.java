// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.dump;

import io.tapdb.document.bson.BsonOrder;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.tools.definitions.Endpoint;
import io.tapdb.tools.definitions.Shape;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** What the commands in an oplog do to the indexes of a collection. */
final class IndexChanges {
  private static final Pattern OF_MEASUREMENT =
      Pattern.compile("^(?:control\\.(?:min|max)|data)\\.");

  private IndexChanges() {}

  /** The indexes after a command; null if the command is not known. */
  static List<Doc> after(Shape collection, Change change) {
    if (change.body().has("names")) {
      // as TapDB 0.6.0 shows them, without specifications
      return null;
    }
    List<Doc> indexes = new ArrayList<>(collection.indexes());
    Consumer<Doc> add =
        logged -> {
          Doc spec = change.stream().isBuckets() ? onMeasurements(logged, collection) : logged;
          indexes.removeIf(each -> each.get("name").sameBytes(spec.get("name")));
          indexes.add(spec);
        };
    Value index = change.body().get("index");
    switch (change.kind()) {
      case "createIndexes" -> add.accept(change.body().without("createIndexes"));
      case "commitIndexBuild" -> Endpoint.documents(change.body().get("indexes")).forEach(add);
      case "dropIndexes", "deleteIndexes" ->
          indexes.removeIf(
              each -> index.sameBytes(each.get("name")) || index.sameBytes(Value.of("*")));
      case "collMod" ->
          indexes.replaceAll(each -> index.isDocument() ? modified(each, index.doc()) : each);
      default -> {
        return null;
      }
    }
    return indexes;
  }

  private static Doc modified(Doc spec, Doc change) {
    if (!change.get("name").sameBytes(spec.get("name"))
        && !BsonOrder.equal(change.get("keyPattern"), spec.get("key"))) {
      return spec;
    }
    Doc result = change.has("forceNonUnique") ? spec.without("unique") : spec;
    for (String option : List.of("hidden", "expireAfterSeconds", "unique")) {
      if (change.has(option)) {
        result = new DocWriter().copyAllBut(result, option).put(option, change.get(option)).build();
      }
    }
    return result;
  }

  /** The index of a time series collection that an index on its buckets stands for. */
  private static Doc onMeasurements(Doc spec, Shape series) {
    if (spec.get("originalSpec").isDocument()) {
      return spec.get("originalSpec").doc();
    }
    if (!series.isSeries()) {
      return spec;
    }
    Value meta = series.options().get("timeseries").doc().get("metaField");
    Map<String, Value> key = new LinkedHashMap<>();
    FieldCursor field = spec.get("key").doc().fields();
    while (field.next()) {
      String name = field.name();
      key.putIfAbsent(
          name.startsWith("meta") && meta.isString()
              ? meta.string() + name.substring("meta".length())
              : OF_MEASUREMENT.matcher(name).replaceFirst(""),
          field.value());
    }
    DocWriter translated = new DocWriter().copyAllBut(spec, "key").open("key");
    key.forEach(translated::put);
    return translated.close().build();
  }
}
