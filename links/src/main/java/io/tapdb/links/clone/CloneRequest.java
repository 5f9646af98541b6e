// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.clone;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Fields;
import io.tapdb.document.Namespace;
import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.ParseContext;
import io.tapdb.document.filter.Filters;
import io.tapdb.document.script.ScriptUse;
import io.tapdb.engine.link.OriginName;
import io.tapdb.links.feed.OriginAddress;
import io.tapdb.replica.identity.Author;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a client asks to be cloned.
 *
 * @param target for a whole database, its collection is empty
 * @param origin where the documents are; for a whole database, its collection means nothing
 * @param query as it was given; empty for all documents
 * @param fields the paths that are copied in addition to {@code _id}; empty for all
 * @param expires whether documents of a new collection may expire
 * @param relay identifies the restore that passes the documents on; empty if the node fetches them
 * @param author in whose name it goes on; none for a restore, each round of which is a request
 */
public record CloneRequest(
    Namespace target,
    OriginName origin,
    Doc query,
    List<String> fields,
    Mode mode,
    Optional<ZoneId> zone,
    boolean expires,
    String relay,
    Author author) {
  private static final String COLLECTION = "cloneCollection";
  private static final String DATABASE = "cloneDatabase";
  private static final String ANY_COLLECTION = "_";
  private static final int MAX_BYTES = 256 << 10;
  private static final Pattern HOST = Pattern.compile("[\\w.-]+:\\d{1,5}");
  private static final Pattern URI = Pattern.compile("(?s)(\\w+://[^/?]*)/?([^?]*)(.*)");
  private static final Set<String> FIELDS =
      Set.of("from", "query", "fields", "drop", "upsert", "timezone", "expiry");

  /** What happens if the target exists. */
  public enum Mode {
    /** The request is refused. */
    CREATE,
    /** The copy takes its place. */
    DROP,
    /** Documents are added to it, and replace those with the same {@code _id}. */
    UPSERT
  }

  /** Whether a command is one that {@link #parse} reads. */
  public static boolean isOne(Doc command) {
    return COLLECTION.equals(command.firstName()) || DATABASE.equals(command.firstName());
  }

  /**
   * Reads a command; its first field names a collection, unless it is {@code cloneDatabase}.
   *
   * @param isOther accepts further fields
   * @throws TapdbException naming what is wrong
   */
  public static CloneRequest parse(Doc command, Predicate<String> isOther) {
    return read(command, isOther, CloneRequest::origin, "").checked(command);
  }

  /** Parses a command of a job, whose {@code from} is spelled as a stored origin. */
  public static CloneRequest parseStored(Doc command) {
    return read(command, field -> false, (from, target) -> origin(encode(from), target), "")
        .checked(command);
  }

  private static String encode(String storedFrom) {
    Matcher uri = URI.matcher(storedFrom);
    return uri.matches()
        ? uri.group(1) + "/" + OriginName.encode(uri.group(2)) + uri.group(3)
        : storedFrom;
  }

  /** Parses the command of a restore, whose {@code from} is a collection of the tool's source. */
  public static CloneRequest parseRelayed(Doc command, Predicate<String> isOther, String relay) {
    return read(command, isOther, (from, target) -> exactly(List.of(), from, ""), relay)
        .checked(command);
  }

  /** The name of a collection may look like a part of a URI. */
  private static OriginName exactly(List<String> hosts, String namespace, String options) {
    return new OriginName(hosts, Namespace.parse(namespace), options);
  }

  private static CloneRequest read(
      Doc command,
      Predicate<String> isOther,
      BiFunction<String, Namespace, OriginName> origin,
      String relay) {
    String name = command.firstName();
    Fields given =
        Fields.of(name, command)
            .only(field -> field.equals(name) || FIELDS.contains(field) || isOther.test(field));
    Namespace target = target(given.string(name), name.equals(DATABASE));
    return new CloneRequest(
        target,
        origin.apply(given.string("from"), target),
        given.optional("query", BsonTypes.DOCUMENT).map(Value::doc).orElse(Doc.EMPTY).detached(),
        List.copyOf(given.elements("fields", BsonTypes.STRING, Value::string)),
        mode(given),
        RunTimes.zone(given),
        given.flag("expiry", true),
        relay,
        Author.NONE);
  }

  private static Namespace target(String name, boolean isDatabase) {
    if (isDatabase) {
      Namespace.checkDatabase(name);
    } else if (!name.contains(".")) {
      throw new TapdbException(
          ErrorCode.INVALID_NAMESPACE,
          "'" + name + "' is not DATABASE.COLLECTION; cloneDatabase copies a whole database");
    }
    Namespace target = isDatabase ? new Namespace(name, "") : Namespace.parse(name);
    if (target.isReserved() || target.isLocal() || target.database().equals("config")) {
      throw new TapdbException(
          ErrorCode.INVALID_NAMESPACE, "cannot clone into '" + name + "', which is the node's own");
    }
    return target;
  }

  /** What {@code from} leaves out is named as it is here. */
  private static OriginName origin(String from, Namespace target) {
    Matcher uri = URI.matcher(HOST.matcher(from).matches() ? "tapdb://" + from : from);
    boolean isDatabase = target.collection().isEmpty();
    if (!uri.matches()) {
      return OriginName.parse(isDatabase ? whole(from) : from, target.database());
    }
    String path = uri.group(2).isEmpty() ? OriginName.escape(target.database()) : uri.group(2);
    String collection = OriginName.escape(target.collection());
    String full = isDatabase ? whole(path) : path.contains(".") ? path : path + "." + collection;
    return OriginName.parse(uri.group(1) + "/" + full + uri.group(3), target.database());
  }

  private static String whole(String database) {
    if (database.contains(".") && !database.contains("@")) {
      throw new TapdbException(
          ErrorCode.INVALID_NAMESPACE, "'from' of cloneDatabase must not name a collection");
    }
    return database + "." + ANY_COLLECTION;
  }

  private static Mode mode(Fields given) {
    boolean drop = given.flag("drop", false);
    boolean upsert = given.flag("upsert", false);
    if (drop && upsert) {
      throw new TapdbException(ErrorCode.INVALID_OPTIONS, "give drop or upsert, not both");
    }
    return drop ? Mode.DROP : upsert ? Mode.UPSERT : Mode.CREATE;
  }

  private CloneRequest checked(Doc command) {
    Fields given = Fields.of(command.firstName(), command);
    if (origin.isRemote()) {
      var unused = originSet();
    }
    if (query.length() + given.document().get("fields").length() > MAX_BYTES) {
      throw given.bad("query", "and 'fields' may have 256 KiB together");
    }
    for (String path : fields) {
      if (Stream.of(path.split("\\.", -1)).anyMatch(part -> !part.matches("[^$\\x00][^\\x00]*"))) {
        throw given.bad("fields", "has '" + path + "', which is not the path of a field");
      }
    }
    return this;
  }

  /** Refuses a malformed query. Parsing computes its constants, which can take any time. */
  public CloneRequest checkQuery(Operation operation) {
    // only parsed, so the date does not matter
    ParseContext parsing =
        new ParseContext(operation, 0, new Random(0)).withScripts(ScriptUse.REFUSED);
    parsing.cost().addText(query);
    var unused = Filters.parse(new RunTimes(0, ZoneOffset.UTC).resolve(query), parsing);
    return this;
  }

  /** The way to an origin in another set. */
  OriginAddress originSet() {
    return OriginAddress.parse(String.join(",", origin.hosts()) + "?" + origin.query());
  }

  public boolean isDatabase() {
    return target.collection().isEmpty();
  }

  /** Refuses the request if its origin has the target's name; for an origin in the same set. */
  void checkNotItself() {
    Namespace from = origin.namespace();
    if (isDatabase() ? from.database().equals(target.database()) : from.equals(target)) {
      throw new TapdbException(ErrorCode.INVALID_OPTIONS, "'from' names the target itself");
    }
  }

  /** The part of a request for a database that is about one of its collections. */
  CloneRequest forCollection(String name) {
    Namespace there = new Namespace(origin.namespace().database(), name);
    return new CloneRequest(
        Namespace.of(target.database(), name),
        new OriginName(origin.hosts(), there, origin.query()),
        query,
        fields,
        mode,
        zone,
        expires,
        relay,
        author);
  }

  /** The same request in the name of a user. */
  public CloneRequest by(Author user) {
    return new CloneRequest(target, origin, query, fields, mode, zone, expires, relay, user);
  }

  /**
   * A request for one collection as it is stored; equal requests have equal bytes, also with
   * different authors.
   */
  Doc encode() {
    DocWriter stored =
        new DocWriter()
            .put(COLLECTION, target.toString())
            .put("from", origin.namespace().toString())
            .put("hosts", String.join(",", origin.hosts()))
            .put("options", origin.query())
            .put("query", query)
            .openArray("fields");
    fields.forEach(stored::add);
    return stored
        .close()
        .put("drop", mode == Mode.DROP)
        .put("upsert", mode == Mode.UPSERT)
        .put("timezone", zone.map(each -> Value.of(each.getId())).orElse(Value.MISSING))
        .put("expiry", expires)
        .put("relay", relay)
        .build();
  }

  /** Checks no limits, since what has been stored must be readable. */
  static CloneRequest decode(Doc stored) {
    String list = stored.get("hosts").string();
    List<String> hosts = list.isEmpty() ? List.of() : List.of(list.split(",", -1));
    return read(
        stored,
        field -> true,
        (from, target) -> exactly(hosts, from, stored.get("options").string()),
        stored.get("relay").string());
  }

  boolean isSame(CloneRequest other) {
    return encode().sameBytes(other.encode());
  }
}
