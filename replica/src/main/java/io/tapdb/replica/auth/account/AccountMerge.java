// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.auth.account;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.modify.DocumentEdit;
import io.tapdb.engine.modify.StoredDocuments;
import io.tapdb.replica.identity.QualifiedName;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * Takes over the users and roles of a dump, which a restore has put into ordinary collections.
 * Applying it again changes nothing, so a large one can take several edits.
 *
 * @param sources for each of the two stored collections that is restored, where its documents are
 * @param database whose users and roles are restored; empty for all
 * @param replaces whether the dump replaces those that exist; otherwise it only adds missing ones
 */
public record AccountMerge(Map<Namespace, Namespace> sources, String database, boolean replaces) {
  private static final String USER_ID = "userId";
  private static final Set<String> OF_MONGORESTORE = Set.of("admin.tempusers", "admin.temproles");

  /**
   * Adds as much as the edit holds.
   *
   * @throws TapdbException if a document of the dump is malformed
   */
  public void apply(DocumentEdit edit, RandomGenerator random) {
    Map<Namespace, Set<String>> restored = new LinkedHashMap<>();
    // roles first, and drops last, so that an interruption locks nobody out
    for (Namespace target : List.of(Role.STORED, User.STORED)) {
      if (sources.containsKey(target) && !isEmptyInDump(edit.stored(), sources.get(target))) {
        restored.put(target, check(edit.stored(), target));
      }
    }
    if (restored.values().stream().anyMatch(ids -> !ids.isEmpty())) {
      AuthSchema.complete(edit, random);
    }
    restored.forEach((target, ids) -> add(edit, target, ids));
    if (replaces) {
      restored.forEach((target, ids) -> dropOthers(edit, target, ids));
    }
  }

  /** {@code mongorestore} names its collections even if it had nothing to put into them. */
  private static boolean isEmptyInDump(StoredDocuments stored, Namespace source) {
    return OF_MONGORESTORE.contains(source.toString()) && !stored.exists(source);
  }

  /** Returns the ids of the documents that are restored. */
  private Set<String> check(StoredDocuments stored, Namespace target) {
    Namespace source = sources.get(target);
    if (!stored.exists(source)) {
      throw new TapdbException(ErrorCode.NAMESPACE_NOT_FOUND, source + " does not exist");
    }
    Set<String> ids = new HashSet<>();
    stored.forEach(
        source,
        document -> {
          try {
            QualifiedName name =
                target.equals(User.STORED)
                    ? User.parse(document).name()
                    : Role.parse(document).name();
            if (database.isEmpty() || database.equals(name.database())) {
              ids.add(name.id());
            }
          } catch (TapdbException malformed) {
            throw AccountFields.bad(
                document.get("_id") + " in " + source + " is malformed: " + malformed.getMessage());
          }
        });
    return ids;
  }

  private void add(DocumentEdit edit, Namespace target, Set<String> ids) {
    edit.stored()
        .forEach(
            sources.get(target),
            document -> {
              String id = document.get("_id").string();
              if (!ids.contains(id) || edit.isFull()) {
                return;
              }
              Doc present = edit.stored().find(target, id);
              if (replaces || present == null) {
                edit.createIfMissing(
                    target, UserEdits.uniqueIndex(target.equals(User.STORED) ? "user" : "role"));
                edit.put(target, present == null ? document : succeeding(present, document));
              }
            });
  }

  /**
   * A replaced user stays the same user, as after {@code updateUser}. So it remains the author of
   * its links, among them those that it has just restored.
   */
  private static Doc succeeding(Doc present, Doc restored) {
    Value userId = present.get(USER_ID);
    if (userId.sameBytes(restored.get(USER_ID))) {
      return restored;
    }
    DocWriter user = new DocWriter().put("_id", restored.get("_id")).put(USER_ID, userId);
    return user.copyAllBut(restored, "_id", USER_ID).build();
  }

  private void dropOthers(DocumentEdit edit, Namespace target, Set<String> kept) {
    for (String id : UserEdits.idsIn(edit.stored(), target, database)) {
      if (!kept.contains(id) && !edit.isFull()) {
        edit.remove(target, id);
      }
    }
  }
}
