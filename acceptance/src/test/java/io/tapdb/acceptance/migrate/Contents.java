// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.Filters;
import io.tapdb.harness.migrate.Move;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.CRC32C;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonInt64;
import org.bson.BsonString;
import org.bson.BsonValue;
import org.bson.RawBsonDocument;
import org.bson.json.JsonMode;
import org.bson.json.JsonWriterSettings;

/** All that a deployment holds for its users, read with nothing but MongoDB's driver. */
final class Contents {
  private static final JsonWriterSettings WITH_TYPES =
      JsonWriterSettings.builder().outputMode(JsonMode.EXTENDED).build();
  private static final int SHOWN = 3;
  private static final int SHOWN_LENGTH = 900;

  /** The ObjectIds that tests write begin with no later time; those of a server do. */
  private static final int LAST_GIVEN_ID_SECONDS = 0x65a00000;

  /** Lines of text for each part, such as the indexes of a collection. */
  private final Map<String, List<String>> parts = new TreeMap<>();

  private Contents(Deployment deployment) {
    for (String name : deployment.databases()) {
      if (!name.equals(Move.STATE)) {
        MongoDatabase database = deployment.client().getDatabase(name);
        database
            .listCollections(BsonDocument.class)
            // a block keeps MongoDB from cleaning up after the $out that it has stopped
            .filter(Filters.ne("options.temp", true))
            .forEach(listed -> addCollection(database, listed));
      }
    }
    MongoDatabase admin = deployment.client().getDatabase("admin");
    for (String name : List.of("system.users", "system.roles")) {
      // each side has an administrator of its own
      add(
          name,
          admin
              .getCollection(name, BsonDocument.class)
              .find(Filters.ne("_id", "admin.root"))
              .map(Contents::inAnyOrder));
    }
  }

  /** Requires the same definitions, users, and documents byte for byte. */
  static void assertEqual(Deployment origin, Deployment target) {
    Contents wanted = new Contents(origin);
    List<String> differences = wanted.against(new Contents(target));
    assertThat(differences).withFailMessage(() -> String.join("\n", differences)).isEmpty();
    assertThat(wanted.parts).containsKey("documents of shop.items");
  }

  /** Some of the differences in each part; none if the two are equal. */
  static List<String> differences(Deployment origin, Deployment target) {
    return new Contents(origin).against(new Contents(target));
  }

  /** The same without definitions, which differ while one side follows the other. */
  static List<String> differencesOfDocuments(Deployment origin, Deployment target) {
    return differences(origin, target).stream()
        .filter(line -> !line.startsWith("options") && !line.startsWith("indexes"))
        .toList();
  }

  private List<String> against(Contents target) {
    List<String> differences = new ArrayList<>(notIn(target, "only at the origin"));
    differences.addAll(target.notIn(this, "only at the target"));
    return differences;
  }

  private List<String> notIn(Contents other, String where) {
    List<String> differences = new ArrayList<>();
    parts.forEach(
        (part, lines) -> {
          Map<String, Integer> counts = new LinkedHashMap<>();
          lines.forEach(line -> counts.merge(line, 1, Integer::sum));
          other
              .parts
              .getOrDefault(part, List.of())
              .forEach(line -> counts.merge(line, -1, Integer::sum));
          counts.keySet().stream()
              .filter(line -> counts.get(line) > 0)
              .limit(SHOWN)
              .map(line -> line.substring(0, Math.min(line.length(), SHOWN_LENGTH)))
              .forEach(line -> differences.add(part + ", " + where + ": " + line));
        });
    return differences;
  }

  private void addCollection(MongoDatabase database, BsonDocument listed) {
    String name = listed.getString("name").getValue();
    if (name.equals("system.views") || name.startsWith("system.buckets.")) {
      return;
    }
    MongoCollection<RawBsonDocument> collection =
        database.getCollection(name, RawBsonDocument.class);
    String of = " of " + collection.getNamespace();
    BsonDocument options = listed.getDocument("options");
    add("options" + of, List.of(definition(options)));
    if (options.containsKey("viewOn")) {
      return;
    }
    List<BsonDocument> indexes = collection.listIndexes(BsonDocument.class).into(new ArrayList<>());
    // that one is among the options, and each version lists it in another way
    indexes.removeIf(index -> index.containsKey("clustered"));
    add("indexes" + of, indexes.stream().map(Contents::definition).toList());

    BsonDocument series = options.getDocument("timeseries", null);
    add(
        "documents" + of,
        collection.find().map(each -> series == null ? exactly(each) : measurement(each, series)));
    if (options.containsKey("capped")) {
      add(
          "order" + of,
          List.of(
              collection.find().map(each -> each.get("_id")).into(new ArrayList<>()).toString()));
    }
  }

  private void add(String part, Iterable<String> lines) {
    lines.forEach(line -> parts.computeIfAbsent(part, first -> new ArrayList<>()).add(line));
  }

  /** The checksum shows what JSON hides, such as the bits of a NaN. */
  private static String exactly(RawBsonDocument document) {
    CRC32C checksum = new CRC32C();
    checksum.update(document.getByteBuffer().asNIO());
    return document.toJson(WITH_TYPES) + " " + checksum.getValue();
  }

  /**
   * A time series keeps the order neither of a measurement's fields nor within its meta value, and
   * only TapDB generates missing ids.
   */
  private static String measurement(BsonDocument document, BsonDocument series) {
    BsonDocument fields = sorted(document);
    if (series.containsKey("metaField")) {
      fields.computeIfPresent(
          series.getString("metaField").getValue(), (name, meta) -> sortedThroughout(meta));
    }
    if (fields.isObjectId("_id")
        && fields.getObjectId("_id").getValue().getTimestamp() > LAST_GIVEN_ID_SECONDS) {
      fields.remove("_id");
    }
    return fields.toJson(WITH_TYPES);
  }

  private static BsonValue sortedThroughout(BsonValue value) {
    if (value.isArray()) {
      return new BsonArray(value.asArray().stream().map(Contents::sortedThroughout).toList());
    }
    if (!value.isDocument()) {
      return value;
    }
    BsonDocument fields = sorted(value.asDocument());
    fields.replaceAll((name, each) -> sortedThroughout(each));
    return fields;
  }

  private static String inAnyOrder(BsonDocument document) {
    return sorted(document).toJson(WITH_TYPES);
  }

  /**
   * The order of options, their integer types and the version of ICU are each server's own, and
   * TapDB rounds the size of a capped collection up.
   */
  private static String definition(BsonDocument options) {
    options.computeIfPresent(
        "size",
        (name, size) -> new BsonInt64(Math.ceilDiv(size.asNumber().longValue(), 256) * 256));
    if (!options.containsKey("validator")) {
      // a removed validator leaves these defaults behind
      options.remove("validationLevel", new BsonString("strict"));
      options.remove("validationAction", new BsonString("error"));
    }
    options.getDocument("collation", new BsonDocument()).remove("version");
    return sorted(options).toJson();
  }

  private static BsonDocument sorted(BsonDocument document) {
    BsonDocument sorted = new BsonDocument();
    sorted.putAll(new TreeMap<>(document));
    return sorted;
  }
}
