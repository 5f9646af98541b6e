// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.auth.account;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.engine.modify.DocumentEdit;
import io.tapdb.engine.modify.StoredDocuments;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Finds and repairs damage in the collections of users and roles, such as version 0.6.0 leaves when
 * it restores them: one document has replaced the others, and their index keys lead to it.
 */
public final class AccountDamage {
  private AccountDamage() {}

  /** The damaged collections; reads all users and roles. */
  public static List<Namespace> in(StoredDocuments stored) {
    return Stream.of(User.STORED, Role.STORED, AuthSchema.STORED)
        .filter(stored::isDamaged)
        .toList();
  }

  /** What is wrong with those collections, and what to do. */
  public static String describe(List<Namespace> damaged) {
    return "users or roles are damaged and some may be missing, as after a restore by TapDB 0.6.0"
        + (" (" + String.join(", ", damaged.stream().map(Namespace::toString).toList()) + ")")
        + ": run db.adminCommand({repairUsersAndRoles: 1}) on the primary, then restore or create"
        + " again those that it lists as lost";
  }

  /** Throws if there is damage, because a change of one user could then hit another. */
  public static void requireNone(StoredDocuments stored) {
    List<Namespace> damaged = in(stored);
    if (!damaged.isEmpty()) {
      throw new TapdbException(ErrorCode.DATA_CORRUPTION_DETECTED, describe(damaged));
    }
  }

  /**
   * Does the next step of a repair, which ends with the first edit that has left nothing.
   *
   * @param lost receives, for each collection that is rebuilt, the ids that it lacks afterwards
   */
  public static void repair(
      DocumentEdit edit, RandomGenerator random, BiConsumer<Namespace, List<String>> lost) {
    List<Namespace> damaged = in(edit.stored());
    if (!damaged.isEmpty()) {
      lost.accept(damaged.getFirst(), edit.rebuild(damaged.getFirst()));
    } else if (!edit.stored().isEmpty(User.STORED) || !edit.stored().isEmpty(Role.STORED)) {
      AuthSchema.complete(edit, random);
    }
  }
}
