// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.feed;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.define.CreateCollection;
import io.tapdb.engine.write.ParsedLogEntry;
import io.tapdb.oplog.OpTime;
import java.util.function.Consumer;

/**
 * Lets the changes of one collection through. With a filter, an update that crosses it becomes a
 * put or a delete.
 */
final class CollectionFilter implements EntryFilter {
  private final FeedSubject.OneCollection subject;
  private final FeedPosition position;
  private final Value uuid;
  private final Selection selection;
  private final Versions versions;
  private final Consumer<Namespace> privileges;
  private Value checked = Value.MISSING;

  /**
   * The filter of one round.
   *
   * @param privileges refuses a name of the collection that the reader may not read
   */
  CollectionFilter(
      FeedSubject.OneCollection subject,
      FeedPosition position,
      Selection selection,
      Versions versions,
      Consumer<Namespace> privileges) {
    this.subject = subject;
    this.position = position;
    this.uuid = CollectionEntry.valueOf(position.collection());
    this.selection = selection;
    this.versions = versions;
    this.privileges = privileges;
  }

  @Override
  public Doc sent(OpTime at, Doc operation, int number, boolean alone) {
    Value collection = operation.get("ui");
    if (collection.isMissing() && !uuid.isMissing()) {
      checkNotRestored(operation.get("o").doc());
    }
    if (!collection.sameBytes(uuid) || !position.covers(operation.get("rid").int64())) {
      return null;
    }
    checkName(operation.get("ns"));
    Versions.Change change = new Versions.Change(at.timestamp(), operation, number, alone);
    return switch (operation.get("op").string()) {
      case "i" -> inserted(operation);
      case "u" -> updated(change);
      case "d" -> deleted(change);
      default -> null;
    };
  }

  /** With the same UUID, its record ids would be taken for those that the reader has. */
  private void checkNotRestored(Doc note) {
    if (note.get(CreateCollection.GIVEN_UUID).sameBytes(uuid)) {
      throw new TapdbException(
          ErrorCode.COLLECTION_UUID_MISMATCH,
          subject.namespace()
              + " was dropped and restored with its old UUID; remove the link and create it again");
    }
  }

  /** A position can name any collection, and a collection can have had other names. */
  private void checkName(Value name) {
    if (!name.sameBytes(checked)) {
      String[] parts = name.string().split("\\.", 2);
      privileges.accept(new Namespace(parts[0], parts[1]));
      checked = name;
    }
  }

  private boolean filters() {
    return !subject.filter().isEmpty();
  }

  private Doc inserted(Doc operation) {
    Doc document = selection.carried(operation.get("o").doc());
    return document == null ? null : Operations.withObject(operation, document);
  }

  private Doc updated(Versions.Change change) {
    Doc operation = change.operation();
    if (!filters() && subject.fields().isEmpty() && !subject.wholeDocuments()) {
      return Operations.asLogged(operation);
    }
    Doc after = versions.after(change);
    Doc sent = selection.carried(after);
    if (!filters()) {
      return sent == null ? null : Operations.withObject(operation, sent);
    }
    if (sent == null) {
      boolean leaves = subject.deletes() != FeedSubject.Deletes.NONE && mayHave(change);
      return leaves ? Operations.leaving(operation) : null;
    }
    // even if the document matched before: an earlier change may have been sent from a later state
    return Operations.put(operation, sent, versions.insertTime(change));
  }

  private Doc deleted(Versions.Change change) {
    boolean wanted =
        switch (subject.deletes()) {
          case NONE -> false;
          case OF_USERS -> !change.operation().has(ParsedLogEntry.EXPIRED);
          case ALL -> true;
        };
    return wanted && (!filters() || mayHave(change))
        ? Operations.asLogged(change.operation())
        : null;
  }

  /** Whether the reader may have the document before that change. */
  private boolean mayHave(Versions.Change change) {
    Doc before = versions.before(change);
    return before == null || selection.filter().test(before);
  }

  @Override
  public long exactFrom() {
    return versions.exactFrom();
  }
}
