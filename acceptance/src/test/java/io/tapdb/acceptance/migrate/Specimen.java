// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.migrate;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A generated collection, and the commands that fit its kind. Each document has a number {@code n}
 * of its own, a group {@code g} below ten, a date {@code t} and any value {@code v}.
 */
record Specimen(String database, String name, Kind kind, Values values) {
  private static final int MAX_DOCUMENT_BYTES = 16 << 20;

  /** What a document of an integer {@code _id} and a string {@code p} needs beside the letters. */
  private static final int FRAME_BYTES = 22;

  enum Kind {
    PLAIN,
    CAPPED,
    CLUSTERED,
    COLLATED,
    VALIDATED,
    SERIES,
    SERIES_WITHOUT_META,
    COLLATED_SERIES
  }

  boolean isSeries() {
    return kind == Kind.SERIES || kind == Kind.SERIES_WITHOUT_META || kind == Kind.COLLATED_SERIES;
  }

  String namespace() {
    return database + "." + name;
  }

  /** A command on this collection, whose further fields may be none. */
  String command(String verb, String fields) {
    return object(verb + ": '" + name + "'", fields, "$db: '" + database + "'");
  }

  private static String object(String... fields) {
    return Stream.of(fields).filter(f -> !f.isEmpty()).collect(Collectors.joining(", ", "{", "}"));
  }

  /** The commands that create it, with documents and indexes. */
  List<String> creation(int documents) {
    List<String> commands = new ArrayList<>(List.of(command("create", options())));
    if (documents > 0) {
      commands.add(insert(documents));
    }
    Stream.generate(this::createIndex).limit(values.below(3)).forEach(commands::add);
    return commands;
  }

  private String options() {
    String expiry = values.among("", ", expireAfterSeconds: 86400");
    String collation =
        "collation: "
            + values.among("{locale: 'de', strength: 2}", "{locale: 'en', numericOrdering: true}");
    return switch (kind) {
      case PLAIN -> values.among("", "changeStreamPreAndPostImages: {enabled: true}");
      case CAPPED ->
          "capped: true, size: "
              + values.among("8192", "20000", "1048576")
              + values.among("", ", max: 30");
      case CLUSTERED -> "clusteredIndex: {key: {_id: 1}, unique: true}" + expiry;
      case COLLATED -> collation;
      case VALIDATED ->
          "validator: {g: {$lt: 8}}"
              + values.among("", ", validationLevel: 'moderate'", ", validationAction: 'warn'");
      case SERIES, SERIES_WITHOUT_META, COLLATED_SERIES ->
          "timeseries: {timeField: 't'"
              + (kind == Kind.SERIES_WITHOUT_META ? "" : ", metaField: 'm'")
              + values.among(
                  "",
                  ", granularity: 'seconds'",
                  ", granularity: 'minutes'",
                  ", granularity: 'hours'",
                  ", bucketMaxSpanSeconds: 100, bucketRoundingSeconds: 100")
              + "}"
              + expiry
              + (kind == Kind.COLLATED_SERIES ? ", " + collation : "");
    };
  }

  /** Creates one of the indexes {@code i0} to {@code i3}. */
  String createIndex() {
    String index =
        isSeries()
            ? values.among(
                "key: {t: -1}",
                "key: {m: 1, t: -1}",
                "key: {g: 1, n: -1}",
                "key: {n: 1}, partialFilterExpression: {g: {$gt: 4}}",
                "key: {t: 1}, partialFilterExpression: {m: 'a'}"
                    + (values.has(Oddity.EXPIRING_SERIES) ? ", expireAfterSeconds: 600" : ""))
            : values.among(
                "key: {n: 1}, unique: true, sparse: true",
                "key: {g: -1, v: 1}",
                "key: {t: 1}, expireAfterSeconds: 3600",
                "key: {g: 'hashed'}",
                "key: {'v.$**': 1}",
                "key: {words: 'text'}, default_language: 'german', collation: {locale: 'simple'}",
                "key: {place: '2dsphere'}",
                "key: {v: 1}, collation: {locale: 'sv'}, hidden: true",
                "key: {n: -1}, partialFilterExpression: {g: {$gt: 4}}");
    if ((kind == Kind.COLLATED_SERIES && index.contains("partial"))
        || (kind == Kind.SERIES_WITHOUT_META && index.startsWith("key: {m"))) {
      // only TapDB has such an index, or takes an array in an indexed measurement
      index = "key: {g: -1}";
    }
    return command("createIndexes", "indexes: [{name: 'i" + values.below(4) + "', " + index + "}]");
  }

  /** Inserts so many new documents, of which the collection may refuse some. */
  String insert(int count) {
    List<String> documents = new ArrayList<>();
    while (documents.size() < count) {
      boolean isTwin = isSeries() && !documents.isEmpty() && values.shows(Oddity.TWINS, 5);
      documents.add(isTwin ? documents.getLast() : document(id()));
    }
    return insert(documents);
  }

  /** Inserts these documents, also if they are not valid. */
  String insert(List<String> documents) {
    String bypass = kind == Kind.VALIDATED ? "bypassDocumentValidation: true, " : "";
    return command("insert", bypass + "ordered: false, documents: " + documents);
  }

  /** Inserts a document of the largest size, or of a sixteenth of it. */
  String insertLarge() {
    int letters = MAX_DOCUMENT_BYTES / (values.oneIn(2) ? 1 : 16) - FRAME_BYTES;
    return insert(List.of("{_id: " + values.serial() + ", p: '" + "x".repeat(letters) + "'}"));
  }

  private String id() {
    if (isSeries() && values.shows(Oddity.NO_IDS, 2)) {
      return "";
    }
    return "_id: " + (isSeries() && values.shows(Oddity.TWINS, 4) ? "'twin'" : values.id());
  }

  /** A new document that begins with these fields. */
  String document(String first) {
    return object(
        first,
        "n: " + values.serial(),
        "g: " + values.below(10),
        "t: " + values.date(),
        isSeries() && !values.oneIn(10) ? "m: " + values.meta() : "",
        "v: " + values.any());
  }

  /** An insert, update or delete. */
  String write() {
    return switch (values.below(5)) {
      case 0, 1 -> insert(1 + values.below(8));
      case 2, 3 -> command("update", "updates: [" + (isSeries() ? ofSeries() : update()) + "]");
      default ->
          command("delete", "deletes: [{q: " + filter() + ", limit: " + values.below(2) + "}]");
    };
  }

  private String filter() {
    return switch (values.below(isSeries() ? 4 : 2)) {
      case 0 -> "{g: " + values.below(10) + "}";
      case 1 -> "{g: {$gte: 0}, n: {$mod: [7, " + values.below(7) + "]}}";
      case 2 -> "{m: {$eq: " + values.meta() + "}}";
      default -> "{t: " + values.date() + "}";
    };
  }

  private String update() {
    if (kind == Kind.CAPPED && !values.has(Oddity.OVERFULL)) {
      return "{q: " + filter() + ", u: {$inc: {n: 1000000}}, multi: true}";
    }
    if (values.oneIn(4)) {
      return "{q: {_id: " + values.id() + "}, u: " + document("") + ", upsert: true}";
    }
    String change =
        values.among(
            "{$set: {v: " + values.any() + ", p: '" + values.text(900) + "'}}",
            "{$inc: {count: 1}, $push: {list: " + values.any() + "}}",
            "{$set: {'part.a.3.c': 1.0, 'part.0': " + values.any() + "}, $unset: {v: 1}}",
            "{$rename: {v: 'w'}, $pop: {list: -1}}",
            "[{$unset: 'g'}, {$set: {g: " + values.below(10) + ", list: [1]}}]");
    return "{q: " + filter() + ", u: " + change + ", multi: " + values.oneIn(2) + "}";
  }

  /** MongoDB takes only updates of the meta value; TapDB takes all. */
  private String ofSeries() {
    String change =
        values.among(
            "{m: {$eq: " + values.meta() + "}}, u: {$set: {m: " + values.meta() + "}}",
            "{'m.site': 1}, u: {$set: {'m.unit': 'u" + values.below(3) + "'}}",
            filter() + ", u: {$set: {v: " + values.any() + "}}",
            filter() + ", u: {$set: {t: " + values.date() + "}}");
    return "{q: " + change + ", multi: true}";
  }

  /** Changes an option of the collection or of an index. */
  String modify() {
    if (values.oneIn(3)) {
      String option = values.among("hidden: true", "hidden: false", "expireAfterSeconds: 7200");
      return command("collMod", "index: {name: 'i" + values.below(4) + "', " + option + "}");
    }
    String expiry = "expireAfterSeconds: " + values.among("'off'", "172800");
    return command(
        "collMod",
        switch (kind) {
          case CAPPED -> values.has(Oddity.OVERFULL) ? "cappedMax: 10" : "cappedSize: 2097152";
          case CLUSTERED -> expiry;
          case SERIES, SERIES_WITHOUT_META, COLLATED_SERIES ->
              values.among(expiry, "timeseries: {granularity: 'hours'}");
          case PLAIN, COLLATED, VALIDATED ->
              "validator: "
                  + values.among("{}", "{g: {$lt: 9}}", "{$jsonSchema: {required: ['n']}}");
        });
  }
}
