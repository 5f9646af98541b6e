// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate.feed;

import static io.tapdb.tools.migrate.side.Bsons.text;

import io.tapdb.commands.replay.LoggedOperation;
import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.tools.definitions.CollectionDefinition;
import io.tapdb.tools.migrate.catalog.Scope;
import java.util.List;

/**
 * One change at the origin.
 *
 * @param time its timestamp, which all changes of a transaction share
 * @param name of the collection at that time
 * @param uuid of the collection; missing if the origin does not tell
 * @param id of the document
 * @param body the new document, or an update as the oplog has it
 */
public record Change(long time, Kind kind, Namespace name, Value uuid, Value id, Doc body) {
  /** What has happened. */
  public enum Kind {
    INSERT,
    REPLACE,
    UPDATE,
    DELETE,
    /** The document has changed, and only reading it tells how. */
    UNKNOWN,
    /** An empty collection was created. */
    CREATE,
    /** The collection may have contents that the feed has not shown. */
    RESET,
    /** Some other definition in the database has changed. */
    DEFINE
  }

  static Change ofDefinition(long time, Kind kind, Namespace name, Value uuid) {
    return new Change(time, kind, name, uuid, Value.MISSING, Doc.EMPTY);
  }

  /** What an operation of the oplog, committed at that time, means to a move. */
  static List<Change> of(long time, LoggedOperation logged, Scope scope) {
    Namespace name = logged.stream().withoutBuckets();
    Value uuid = logged.uuid();
    Doc body = logged.body();
    if (name.isViewList()) {
      return List.of(
          ofDefinition(time, Kind.DEFINE, new Namespace(name.database(), ""), Value.MISSING));
    }
    return switch (logged.kind()) {
      case "i" -> List.of(new Change(time, Kind.INSERT, name, uuid, logged.id(), body));
      case "d" -> List.of(new Change(time, Kind.DELETE, name, uuid, logged.id(), Doc.EMPTY));
      case "u" ->
          List.of(
              new Change(
                  time,
                  body.has("_id") ? Kind.REPLACE : Kind.UPDATE,
                  name,
                  uuid,
                  logged.id(),
                  body));
      case "create" -> List.of(ofDefinition(time, Kind.CREATE, name, uuid));
      case "renameCollection" ->
          ofRename(
              time, name, LoggedOperation.split(text(body, "to")).withoutBuckets(), uuid, scope);
      case "startIndexBuild", "dbCheck" -> List.of();
      default -> List.of(ofDefinition(time, Kind.DEFINE, name, Value.MISSING));
    };
  }

  /** What a rename means to a move, which knows collections by database and UUID. */
  static List<Change> ofRename(long time, Namespace from, Namespace to, Value uuid, Scope scope) {
    boolean isFollowed =
        !uuid.isMissing() && scope.has(from) && from.database().equals(to.database());
    Kind kind = isFollowed ? Kind.DEFINE : Kind.RESET;
    return List.of(ofDefinition(time, kind, from, uuid), ofDefinition(time, kind, to, uuid));
  }

  /** This change in a form that does not build on the target's document. */
  public Change selfContained() {
    return kind == Kind.UPDATE ? new Change(time, Kind.UNKNOWN, name, uuid, id, Doc.EMPTY) : this;
  }

  public boolean isOfDocument() {
    return !id.isMissing();
  }

  /** The key of its collection; the name if there is no UUID. */
  public String key() {
    return CollectionDefinition.key(name, uuid);
  }

  /** Whether it concerns a move. A change without a collection is of the whole database. */
  boolean isIn(Scope scope) {
    return name.collection().isEmpty() ? scope.touches(name.database()) : scope.has(name);
  }

  /** A copy that does not keep the whole reply in memory. */
  Change detached() {
    return new Change(time, kind, name, uuid.detached(), id.detached(), body.detached());
  }

  /** About the memory that it takes. */
  int bytes() {
    return 512 + id.length() + body.length();
  }
}
