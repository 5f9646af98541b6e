// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.define;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonOrder;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.link.LinkOptions;
import io.tapdb.engine.link.OriginName;
import io.tapdb.engine.write.PlanBuilder;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Validates the options {@code mirror}, {@code sources} and {@code writable}, and gives them the
 * form in which {@link LinkOptions} reads them.
 */
final class LinkChecks {
  private static final Value NOW = Value.of("now");
  private static final Value TAG = Value.of("tag");

  private LinkChecks() {}

  /**
   * The given options with these in their stored form. One that asks for the default stays, as
   * null, so that it can replace a present one.
   */
  static Doc normalized(Namespace target, Doc given, DefinitionParser parser) {
    if (!LinkOptions.areIn(given)) {
      return given;
    }
    DocWriter all = new DocWriter().copyAll(LinkOptions.without(given));
    Value mirror = given.get(LinkOptions.MIRROR);
    all.put(
        LinkOptions.MIRROR,
        mirror.isNullish() ? mirror : Value.of(link(target, mirror, LinkOptions.MIRROR, parser)));
    Value sources = given.get(LinkOptions.SOURCES);
    all.put(LinkOptions.SOURCES, sources.isNullish() ? sources : sources(target, sources, parser));
    Value writable = given.get(LinkOptions.WRITABLE);
    if (!writable.isMissing()) {
      all.put(
          LinkOptions.WRITABLE, flag(LinkOptions.WRITABLE, writable) ? Value.NULL : Value.FALSE);
    }
    return all.build();
  }

  /** Adds those of the normalized options that are set to the options to store. */
  static void keep(Doc given, DocWriter kept) {
    boolean mirror = !given.get(LinkOptions.MIRROR).isNullish();
    boolean sources = !given.get(LinkOptions.SOURCES).isNullish();
    if (mirror && sources) {
      throw invalid("a collection can have either a 'mirror' or 'sources', not both");
    }
    if (!sources && !given.get(LinkOptions.WRITABLE).isNullish()) {
      throw invalid(
          "'writable: false' is only for a collection with 'sources'; to remove them, also give 'writable: true'");
    }
    for (String name : LinkOptions.NAMES) {
      if (!given.get(name).isNullish()) {
        kept.put(name, given.get(name));
      }
    }
  }

  private static Value sources(Namespace target, Value given, DefinitionParser parser) {
    if (!given.isArray()) {
      throw CollectionOptions.wrongType(LinkOptions.SOURCES, given, "array");
    }
    if (given.doc().size() > LinkOptions.MAX_SOURCES) {
      throw invalid("a collection can have at most " + LinkOptions.MAX_SOURCES + " sources");
    }
    DocWriter stored = DocWriter.array();
    Set<String> origins = new HashSet<>();
    FieldCursor each = given.doc().fields();
    while (each.next()) {
      Doc link = link(target, each.value(), LinkOptions.SOURCES, parser);
      OriginName from = OriginName.stored(link.get("from").string(), target.database());
      if (from.spellings().stream().anyMatch(origins::contains)) {
        throw invalid("'sources' names " + from.address() + " twice");
      }
      origins.addAll(from.spellings());
      stored.add(link);
    }
    return origins.isEmpty() ? Value.NULL : stored.buildArray();
  }

  private static Doc link(Namespace target, Value given, String option, DefinitionParser parser) {
    if (!given.isString() && !given.isDocument()) {
      throw CollectionOptions.wrongType(option, given, "string or object");
    }
    Doc link = given.isString() ? new DocWriter().put("from", given).build() : given.doc();
    checkFields(link, option);
    Value ids = link.get("ids");
    if (!ids.isMissing() && !ids.sameBytes(TAG)) {
      throw invalid("'ids' of a source can only be \"tag\", not " + ids);
    }
    boolean replace = link.has("replace") && flag(option + ".replace", link.get("replace"));
    return new DocWriter()
        .put("from", origin(target, link.get("from"), option).toString())
        .put("filter", filter(link.get("filter"), option, parser))
        .put("start", start(link.get("start")))
        .put("replace", replace ? Value.TRUE : Value.MISSING)
        .put("ids", ids)
        .put(LinkOptions.AUTHOR, link.get(LinkOptions.AUTHOR))
        .build();
  }

  private static void checkFields(Doc link, String option) {
    List<String> known =
        option.equals(LinkOptions.MIRROR)
            ? List.of("from", "filter", "start")
            : List.of("from", "filter", "start", "replace", "ids");
    FieldCursor field = link.fields();
    while (field.next()) {
      if (!known.contains(field.name()) && !field.nameIs(LinkOptions.AUTHOR)) {
        throw invalid(
            "'"
                + option
                + "' has no field '"
                + field.name()
                + "'; it has "
                + String.join(", ", known));
      }
    }
  }

  private static OriginName origin(Namespace target, Value from, String option) {
    if (!from.isString()) {
      throw invalid("'" + option + "' needs 'from', the name or the URI of a collection");
    }
    checkTarget(target, option);
    OriginName origin = OriginName.stored(from.string(), target.database());
    Namespace named = origin.namespace();
    if (named.isLocal()) {
      throw invalid(
          named
              + " is not in the oplog, so no link can read it; name a collection of another database as DATABASE.COLLECTION");
    }
    if (belongsToServer(named)) {
      throw invalid(named + " belongs to the server, and no link can read it");
    }
    return origin;
  }

  /** Refuses the option for a collection whose documents the node itself acts on. */
  static void checkTarget(Namespace target, String option) {
    if (belongsToServer(target)) {
      throw invalid(target + " belongs to the server, and cannot have '" + option + "'");
    }
  }

  private static boolean belongsToServer(Namespace name) {
    return name.isSystem() || name.database().equals("config") || name.database().equals("admin");
  }

  private static Value filter(Value filter, String option, DefinitionParser parser) {
    if (filter.isMissing() || (filter.isDocument() && filter.doc().isEmpty())) {
      return Value.MISSING;
    }
    if (!filter.isDocument()) {
      throw CollectionOptions.wrongType(option + ".filter", filter, "object");
    }
    parser.checkFilter(filter.doc());
    return filter;
  }

  private static Value start(Value start) {
    if (start.isMissing() || start.type() == BsonTypes.DATE || start.sameBytes(NOW)) {
      return start;
    }
    Doc fields = start.isDocument() ? start.doc() : Doc.EMPTY;
    boolean wasNow = fields.get("now").sameBytes(Value.TRUE);
    Value after = fields.size() == (wasNow ? 2 : 1) ? fields.get("after") : Value.MISSING;
    long recordId = after.isNumber() ? Numbers.toLong(after) : -1;
    if (recordId < 0
        || recordId >= PlanBuilder.FIRST_PROVISIONAL_ID
        || !BsonOrder.equal(after, Value.of(recordId))) {
      throw invalid("'start' must be a date, {after: RECORD_ID} or \"now\", not " + start);
    }
    return Value.of(new DocWriter().put("after", recordId).put("now", fields.get("now")).build());
  }

  private static boolean flag(String name, Value value) {
    if (value.type() != BsonTypes.BOOLEAN) {
      throw CollectionOptions.wrongType(name, value, "bool");
    }
    return value.bool();
  }

  static TapdbException invalid(String message) {
    return new TapdbException(ErrorCode.INVALID_OPTIONS, message);
  }
}
