// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate.data;

import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.update.LoggedUpdate;
import io.tapdb.tools.migrate.feed.Change;
import io.tapdb.tools.migrate.side.Key;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * What a batch of changes leaves of each document of one collection. An updated document is
 * computed here and written whole, since no update operator can give every order and name of
 * fields.
 */
public final class NetChanges {
  /** Writes, to be made in this order. */
  public record Writes(List<Key> deletes, List<Doc> replacements, List<Doc> inserts) {}

  private static final class Net {
    /** Null if it is deleted, or not known yet. */
    Doc document;

    /** Those that wait for the target's document. */
    final List<Doc> updates = new ArrayList<>();

    boolean wasInserted;
    boolean wasDeleted;
    boolean isUnknown;

    void become(Doc known) {
      document = known;
      updates.clear();
      isUnknown = false;
    }

    /**
     * A base that is newer than the updates can give what no node stores; then the origin has to
     * tell.
     */
    void update(Doc base, List<Doc> logged) {
      try {
        Doc result = base;
        for (Doc update : logged) {
          result = LoggedUpdate.apply(result, update);
        }
        document = result;
        updates.clear();
      } catch (TapdbException refused) {
        document = null;
        isUnknown = true;
      }
    }
  }

  private final Map<Key, Net> documents = new LinkedHashMap<>();

  /**
   * Sums up changes.
   *
   * @param mayBeAhead whether the target may have newer documents than the changes
   */
  public NetChanges(List<Change> changes, boolean mayBeAhead) {
    for (Change change : changes) {
      Key id = new Key(change.id());
      Net net = documents.computeIfAbsent(id, any -> new Net());
      switch (change.kind()) {
        case INSERT -> {
          net.become(change.body());
          net.wasInserted = true;
          // inserts keep their order, which capped collections show
          documents.put(id, documents.remove(id));
        }
        case REPLACE -> net.become(change.body());
        case DELETE -> {
          net.become(null);
          net.wasDeleted = true;
        }
        case UPDATE -> {
          if (net.document != null) {
            net.update(net.document, List.of(change.body()));
          } else {
            net.updates.add(change.body());
            // on a newer document, the $unset of MongoDB 4.4 can leave fields in another order
            net.isUnknown |= net.wasDeleted || (mayBeAhead && change.body().has("$unset"));
          }
        }
        default -> net.isUnknown = true;
      }
    }
  }

  /** The documents that are needed from the target. */
  public List<Key> updated() {
    return select(net -> !net.isUnknown && !net.updates.isEmpty());
  }

  /** Takes one of those. */
  public void foundAtTarget(Doc document) {
    Net net = documents.get(Key.of(document));
    // a collation, or a number of another type, can find an _id that was not asked for
    if (net != null && !net.isUnknown && !net.updates.isEmpty()) {
      net.update(document, net.updates);
    }
  }

  /**
   * The documents that are needed from the origin.
   *
   * @param isComplete whether the target should have had all that were updated
   */
  public List<Key> unknown(boolean isComplete) {
    return select(net -> net.isUnknown || (isComplete && !net.updates.isEmpty()));
  }

  /** Takes one of those. One that the origin no longer has waits for its delete. */
  public void foundAtOrigin(Doc document) {
    Net net = documents.get(Key.of(document));
    if (net != null) {
      net.become(document);
    }
  }

  private List<Key> select(Predicate<Net> test) {
    return documents.entrySet().stream()
        .filter(each -> test.test(each.getValue()))
        .map(Map.Entry::getKey)
        .toList();
  }

  /**
   * The writes.
   *
   * @param clears whether all documents are deleted before any is written; then nothing is in the
   *     way, neither a copied document nor a unique value that changes hands
   * @param keepsPlaces whether updated documents must stay where they are all the same
   */
  public Writes writes(boolean clears, boolean keepsPlaces) {
    Writes writes = new Writes(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    documents.forEach(
        (id, net) -> {
          boolean isNew = net.wasInserted;
          boolean rewrites =
              net.document != null
                  && (isNew ? clears : !keepsPlaces && (clears || !canReplace(net.document)));
          if (net.wasDeleted || rewrites) {
            writes.deletes().add(id);
          }
          if (net.document != null) {
            (isNew || rewrites ? writes.inserts() : writes.replacements()).add(net.document);
          }
        });
    return writes;
  }

  /** A replacement takes {@code $} for an operator, and fills in an empty timestamp. */
  private static boolean canReplace(Doc document) {
    FieldCursor field = document.fields();
    while (field.next()) {
      if (field.nameStartsWith('$')
          || (field.type() == BsonTypes.TIMESTAMP && field.value().int64() == 0)) {
        return false;
      }
    }
    return true;
  }
}
