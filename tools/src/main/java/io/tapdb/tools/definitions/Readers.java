// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.definitions;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import java.util.List;

/** Who reads the collections of a set, as {@code replicationReport} tells it. */
public final class Readers {
  /**
   * The name of a link from another set has this after its set; that of a named reader has none.
   */
  private static final String IN_LINK = "/";

  private final Doc report;

  /** What kind of reader one is. */
  public enum Kind {
    MIRROR,
    SOURCE,
    /** A mirror or a source of this set whose kind the report does not have. */
    LINK,
    /** A link from another set, or a replica of this cluster. */
    REMOTE,
    NAMED
  }

  /**
   * One reader of a collection.
   *
   * @param name of a link, its target
   */
  public record Reader(Kind kind, String name) {}

  private Readers(Doc report) {
    this.report = report;
  }

  /**
   * Asks for the readers of all collections.
   *
   * @throws TapdbException if the user may not know them
   */
  public static Readers ofAll(Endpoint set) {
    Doc page = set.admin("replicationReport");
    DocWriter all = new DocWriter().put("links", page.get("links")).openArray("readers");
    Endpoint.documents(page.get("readers")).forEach(all::add);
    while (page.has("next")) {
      DocWriter ask = new DocWriter().put("replicationReport", 1).put("after", page.get("next"));
      page = set.run("admin", ask.build());
      Endpoint.documents(page.get("readers")).forEach(all::add);
    }
    return new Readers(all.close().build());
  }

  /**
   * Asks one member for the readers of a collection, which needs fewer privileges.
   *
   * @throws TapdbException if the user may not know them
   */
  public static Readers ofOne(Endpoint set, Namespace collection) {
    DocWriter ask =
        new DocWriter().put("replicationReport", collection.toString()).put("self", true);
    return new Readers(set.run("admin", ask.build()));
  }

  /** The named readers of a collection; none if the set is too old, or does not tell this user. */
  static List<String> named(Endpoint set, Namespace collection) {
    try {
      return ofOne(set, collection).of(collection).stream()
          .filter(reader -> reader.kind() == Kind.NAMED)
          .map(Reader::name)
          .sorted()
          .toList();
    } catch (TapdbException refused) {
      if (refused.code() == ErrorCode.UNAUTHORIZED
          || refused.code() == ErrorCode.COMMAND_NOT_FOUND) {
        return List.of();
      }
      throw refused;
    }
  }

  /** The readers of a collection. */
  public List<Reader> of(Namespace collection) {
    return Endpoint.documents(report.get("readers")).stream()
        .filter(row -> row.get("ns").string().equals(collection.toString()))
        .map(row -> new Reader(kind(row), row.get("name").string()))
        .distinct()
        .toList();
  }

  private Kind kind(Doc reader) {
    Value target = reader.get("target");
    if (target.string().isEmpty()) {
      return reader.get("name").string().contains(IN_LINK) ? Kind.REMOTE : Kind.NAMED;
    }
    return Endpoint.documents(report.get("links")).stream()
        .filter(link -> link.get("target").sameBytes(target))
        .map(link -> link.get("kind").string().equals("Mirror") ? Kind.MIRROR : Kind.SOURCE)
        .findFirst()
        .orElse(Kind.LINK);
  }
}
