// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.link;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.CollectionEntry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Reads the stored options {@code mirror}, {@code sources} and {@code writable}. */
public final class LinkOptions {
  public static final String MIRROR = CollectionEntry.MIRROR;
  public static final String SOURCES = CollectionEntry.SOURCES;
  public static final String WRITABLE = "writable";

  /** The field of a link that names the user who defined it. It never leaves the set. */
  public static final String AUTHOR = "author";

  /** Stands for an author who is a user of the cluster from which the link was replicated. */
  public static final Value FOREIGN_AUTHOR = Value.FALSE;

  /**
   * Tells a replica that links have an author. It travels next to their options, where versions
   * before 0.7.0 ignore it.
   */
  public static final String SIGNED = "signed";

  /** How many sources a collection can have. */
  public static final int MAX_SOURCES = 1000;

  /** The names of all three. */
  public static final List<String> NAMES = List.of(MIRROR, SOURCES, WRITABLE);

  private LinkOptions() {}

  /** The links that write to a collection. */
  public static List<CollectionLink> of(CollectionEntry collection) {
    return of(collection.namespace(), collection.uuid(), collection.options());
  }

  /** The same for a collection with those stored options. */
  public static List<CollectionLink> of(Namespace target, UUID uuid, Doc options) {
    Value mirror = options.get(MIRROR);
    if (!mirror.isMissing()) {
      return List.of(link(LinkKind.MIRROR, target, uuid, mirror.doc()));
    }
    Value sources = options.get(SOURCES);
    if (sources.isMissing()) {
      return List.of();
    }
    return sources.doc().values(source -> link(LinkKind.SOURCE, target, uuid, source.doc()));
  }

  private static CollectionLink link(LinkKind kind, Namespace target, UUID uuid, Doc stored) {
    Value filter = stored.get("filter");

    return new CollectionLink(
        kind,
        target,
        uuid,
        OriginName.stored(stored.get("from").string(), target.database()),
        filter.isMissing() ? Doc.EMPTY : filter.doc(),
        stored.get("start"),
        stored.has("replace"),
        stored.has("ids"),
        stored.get(AUTHOR));
  }

  /** The link of that id that writes to a collection; null if either is missing. */
  public static CollectionLink find(CollectionEntry collection, LinkId id) {
    return collection == null
        ? null
        : of(collection).stream().filter(link -> link.id().equals(id)).findFirst().orElse(null);
  }

  /** The origins that a command names; what is malformed otherwise is left to its validation. */
  public static List<OriginName> originsAsked(String database, Doc command) {
    return origins(command).map(from -> OriginName.parse(from, database)).toList();
  }

  /** The origins in stored options. */
  public static List<OriginName> originsStored(String database, Doc options) {
    return origins(options).map(from -> OriginName.stored(from, database)).toList();
  }

  private static Stream<String> origins(Doc options) {
    return asked(options).stream()
        .map(link -> link.isDocument() ? link.doc().get("from") : link)
        .filter(Value::isString)
        .map(Value::string);
  }

  /** Whether a command names a source that replaces documents of others. */
  public static boolean asksToReplace(Doc command) {
    return asked(command).stream()
        .anyMatch(link -> link.isDocument() && link.doc().get("replace").sameBytes(Value.TRUE));
  }

  private static List<Value> asked(Doc command) {
    List<Value> links = new ArrayList<>(List.of(command.get(MIRROR)));
    Value sources = command.get(SOURCES);
    if (sources.isArray()) {
      links.addAll(sources.doc().values());
    }
    return links;
  }

  /** The options with each of their links changed; they need not be valid. */
  public static Doc withEach(Doc options, UnaryOperator<Value> change) {
    if (!areIn(options)) {
      return options;
    }
    DocWriter changed = new DocWriter();
    FieldCursor field = options.fields();
    while (field.next()) {
      if (field.nameIs(SOURCES) && field.value().isArray()) {
        DocWriter all = DocWriter.array();
        FieldCursor source = field.value().doc().fields();
        while (source.next()) {
          all.add(change.apply(source.value()));
        }
        changed.put(field, all.buildArray());
      } else {
        changed.put(field, field.nameIs(MIRROR) ? change.apply(field.value()) : field.value());
      }
    }
    return changed.build();
  }

  /** The options with that author in each of their links, whatever these name themselves. */
  public static Doc signed(Doc options, Value author) {
    return withEach(options, link -> signed(link, author));
  }

  private static Value signed(Value link, Value author) {
    if (!link.isString() && !link.isDocument()) {
      return link;
    }
    Doc given = link.isString() ? new DocWriter().put("from", link).build() : link.doc();
    return Value.of(new DocWriter().copyAllBut(given, AUTHOR).put(AUTHOR, author).build());
  }

  /** The options without the authors of their links, as clients and other sets get them. */
  public static Doc unsigned(Doc options) {
    return signed(options, Value.MISSING);
  }

  /** Whether a link in stored options has an author, here or in another cluster. */
  public static boolean isSigned(Doc options) {
    return asked(options).stream().anyMatch(link -> link.isDocument() && link.doc().has(AUTHOR));
  }

  /** The options from another cluster as a replica stores them, by the fields next to them. */
  public static Doc received(Doc options, Doc around) {
    return signed(options, around.has(SIGNED) ? FOREIGN_AUTHOR : Value.MISSING);
  }

  /** The received options, in which each link that is present unchanged keeps its author. */
  public static Doc keepingAuthors(Doc present, Doc received) {
    Map<String, Value> own = new HashMap<>();
    for (Value link : asked(present)) {
      if (link.isDocument() && link.doc().has(AUTHOR)) {
        own.put(link.doc().get("from").string(), link);
      }
    }
    return withEach(
        received,
        link -> {
          Value known = own.getOrDefault(link.doc().get("from").string(), link);
          return signed(known, Value.MISSING).sameBytes(signed(link, Value.MISSING)) ? known : link;
        });
  }

  /** The options of a command with the URIs of origins in their stored spelling. */
  public static Doc decoded(Doc given) {
    return withEachOrigin(given, OriginName::toStored);
  }

  /** Stored options as a client sees them, and can give them again. */
  public static Doc shown(Doc stored) {
    return withEachOrigin(unsigned(stored), OriginName::toGiven);
  }

  private static Doc withEachOrigin(Doc options, UnaryOperator<String> change) {
    return withEach(options, link -> withOrigin(link, change));
  }

  private static Value withOrigin(Value link, UnaryOperator<String> change) {
    if (link.isString()) {
      return Value.of(change.apply(link.string()));
    }
    if (!link.isDocument() || !link.doc().get("from").isString()) {
      return link;
    }
    return Value.of(
        new DocWriter()
            .put("from", change.apply(link.doc().get("from").string()))
            .copyAllBut(link.doc(), "from")
            .build());
  }

  public static boolean isMirror(CollectionEntry collection) {
    return collection.options().has(MIRROR);
  }

  /** Whether any of these options is among those given. */
  public static boolean areIn(Doc options) {
    return !options.isEmpty() && NAMES.stream().anyMatch(options::has);
  }

  /** The options without these, for a copy of the collection that is an ordinary one. */
  public static Doc without(Doc options) {
    return options.without(NAMES.toArray(String[]::new));
  }
}
