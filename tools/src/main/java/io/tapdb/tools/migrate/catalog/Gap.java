// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate.catalog;

import static io.tapdb.tools.migrate.side.Bsons.at;
import static io.tapdb.tools.migrate.side.Bsons.doc;
import static io.tapdb.tools.migrate.side.Bsons.fields;
import static io.tapdb.tools.migrate.side.Bsons.isSet;
import static io.tapdb.tools.migrate.side.Bsons.number;
import static io.tapdb.tools.migrate.side.Bsons.part;
import static io.tapdb.tools.migrate.side.Bsons.text;

import io.tapdb.document.bson.BsonOrder;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.tools.definitions.Shape;
import io.tapdb.tools.migrate.side.Bsons;
import io.tapdb.tools.migrate.side.Server;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * How a definition at the target differs from the wanted one, and what closes the gap. Servers list
 * the same definition in different words, so only what has an effect is compared.
 */
public final class Gap {
  /** The options that {@code collMod} changes, with the values that mean their absence. */
  private static final Doc CHANGEABLE =
      Json.parse(
          """
      {validator: {}, validationLevel: 'strict', validationAction: 'error', timeseries: {},
       changeStreamPreAndPostImages: {enabled: false}, expireAfterSeconds: 'off', expiry: true,
       discard: 'old', maxDocumentBytes: 'off', allowDelete: true, allowPurge: true}""");

  private final Shape present;
  private final Shape wanted;
  private final List<String> differences = new ArrayList<>();
  private final List<Doc> commands = new ArrayList<>();
  private final List<Doc> missing = new ArrayList<>();
  private boolean needsNewCopy;

  /** Compares; the names of the two do not count. */
  public Gap(Shape present, Shape wanted, Server target) {
    this.present = present;
    this.wanted = wanted;
    needsNewCopy = differ("its kind", Value.of(kind(present)), Value.of(kind(wanted)));
    fields(CHANGEABLE).forEach(this::compareOption);
    if (present.isCapped() && wanted.isCapped()) {
      compareCaps(target);
    }
    compareIndexes();
  }

  /** In words. */
  public List<String> differences() {
    return differences;
  }

  /** Whether only a new collection can have the wanted definition. */
  public boolean needsNewCopy() {
    return needsNewCopy;
  }

  /** The commands that take no time, for the wanted name. */
  public List<Doc> commands() {
    return commands;
  }

  /** The indexes to build after those commands. */
  public List<Doc> missingIndexes() {
    return missing;
  }

  private static Doc kind(Shape shape) {
    Doc options = shape.options();
    return doc(
        "viewOn",
        options.get("viewOn"),
        "pipeline",
        options.get("pipeline"),
        "capped",
        flag(options, "capped"),
        "clustered",
        (options.has("clusteredIndex") && !shape.isSeries()) ? true : null,
        "timeField",
        at(options, "timeseries", "timeField"),
        "metaField",
        at(options, "timeseries", "metaField"),
        "collation",
        collation(options));
  }

  private static Value flag(Doc definition, String name) {
    return isSet(definition, name) ? Value.TRUE : Value.MISSING;
  }

  private static Value collation(Doc definition) {
    Doc collation = part(definition, "collation").without("version");
    return collation.isEmpty() || text(collation, "locale").equals("simple")
        ? Value.MISSING
        : Bsons.sorted(Value.of(collation));
  }

  private void compareOption(String name, Value absent) {
    Value value = option(wanted, name, absent);
    if (differ(name, option(present, name, absent), value)) {
      modify(name, value);
    }
  }

  private static Value option(Shape shape, String name, Value absent) {
    Value value = shape.options().get(name);
    if (name.equals("timeseries") && value.isDocument()) {
      Doc series = value.doc();
      Value span = series.get("bucketMaxSpanSeconds");
      return Value.of(
          series.has("granularity")
              ? doc("granularity", series.get("granularity"))
              : doc("bucketMaxSpanSeconds", span, "bucketRoundingSeconds", span));
    }
    return value.isMissing() ? absent : value;
  }

  private void compareCaps(Server target) {
    long size = number(wanted.options(), "size");
    long has = number(present.options(), "size");
    // some servers round a size up; a smaller one would delete what the origin keeps
    boolean isRounded = has >= size && has <= Math.max(4096, size + 255);
    Doc caps = doc("size", size, "max", max(wanted));
    if (differ(
        "the cap",
        Value.of(doc("size", isRounded ? size : has, "max", max(present))),
        Value.of(caps))) {
      modify("cappedSize", size, "cappedMax", max(wanted));
      needsNewCopy |= target.major() < 6;
    }
  }

  private static long max(Shape capped) {
    long max = number(capped.options(), "max");
    return max < 0 || max >= Integer.MAX_VALUE ? 0 : max;
  }

  private void compareIndexes() {
    Map<String, Doc> left = new LinkedHashMap<>();
    present.indexes().forEach(index -> left.put(text(index, "name"), index));
    for (Doc index : wanted.indexes()) {
      String name = text(index, "name");
      Doc has = left.remove(name);
      if (has == null) {
        differences.add("the index " + name + " is missing");
        missing.add(index);
      } else if (differ("the index " + name, essence(has), essence(index))) {
        drop(name);
        missing.add(index);
      } else {
        Doc settings = settings(has);
        fields(settings(index))
            .forEach(
                (field, value) -> {
                  if (differ(field + " of the index " + name, settings.get(field), value)) {
                    modify("index", doc("name", name, field, value));
                  }
                });
      }
    }
    for (String name : left.keySet()) {
      differences.add("the index " + name + " is only at the target");
      drop(name);
    }
  }

  /** What only a new build changes. */
  private static Value essence(Doc index) {
    Doc key = part(index, "key");
    Doc essence =
        doc(
            "key",
            key,
            "unique",
            flag(index, "unique"),
            "sparse",
            flag(index, "sparse"),
            "expires",
            index.has(Shape.EXPIRY) ? true : null,
            "partialFilterExpression",
            index.get("partialFilterExpression"),
            "wildcardProjection",
            index.get("wildcardProjection"),
            "collation",
            collation(index));
    if (key.has("_fts")) {
      essence =
          Bsons.with(
              essence,
              "weights",
              Bsons.sorted(index.get("weights")),
              "default_language",
              index.get("default_language"),
              "language_override",
              index.get("language_override"));
    } else if (text(key, key.firstName()).equals("2d")) {
      essence =
          Bsons.with(
              essence, "bits", index.get("bits"), "min", index.get("min"), "max", index.get("max"));
    }
    return Value.of(essence);
  }

  private static Doc settings(Doc index) {
    return doc(
        "hidden",
        isSet(index, "hidden"),
        "prepareUnique",
        isSet(index, "prepareUnique"),
        Shape.EXPIRY,
        (int) Math.min(Integer.MAX_VALUE, number(index, Shape.EXPIRY)));
  }

  private boolean differ(String what, Value has, Value needs) {
    boolean differs = !BsonOrder.equal(has, needs);
    if (differs) {
      differences.add(
          what + " is " + Json.beginning(has, 400) + " instead of " + Json.beginning(needs, 400));
    }
    return differs;
  }

  private void modify(Object... changes) {
    commands.add(Bsons.with(doc("collMod", wanted.name().collection()), changes));
  }

  private void drop(String index) {
    commands.add(doc("dropIndexes", wanted.name().collection(), "index", index));
  }
}
