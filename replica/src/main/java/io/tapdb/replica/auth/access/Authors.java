// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.auth.access;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.replica.auth.account.Account;
import io.tapdb.replica.auth.account.BuiltinRoles;
import io.tapdb.replica.identity.Action;
import io.tapdb.replica.identity.Author;
import io.tapdb.replica.identity.Identity;
import io.tapdb.replica.identity.QualifiedName;
import io.tapdb.replica.identity.Resource;
import io.tapdb.replica.identity.UserPrivileges;
import io.tapdb.replica.port.AccessSettings;
import java.util.function.Consumer;

/**
 * The rule for all that acts later in somebody's name: a link, a clone or a job needs now what its
 * {@link Author} would need to ask for the same by a command. So each kind of work states its needs
 * once, against {@link UserPrivileges}, and they are checked for the request that defines it and
 * then here before each step. Work without an author is not checked. Thread-safe.
 */
public record Authors(AccessSettings settings, UserDirectoryCache users) {
  private record OfAuthor(Identity identity) implements UserPrivileges {
    @Override
    public String advice(Action action, Resource resource) {
      return BuiltinRoles.advice(action, resource);
    }

    @Override
    public TapdbException refusal(String why) {
      return Authors.refusal(identity.name(), why);
    }
  }

  /**
   * Checks a step against the users as this member's data have them now; may wait for the disk.
   *
   * @throws TapdbException {@link ErrorCode#UNAUTHORIZED} if the author is gone or lacks a
   *     privilege
   */
  public void check(Author author, Consumer<UserPrivileges> needs) {
    if (!settings.isEnforced() || author.isNone()) {
      return;
    }
    users.refresh();
    Account account = users.current().account(author.name());
    if (account == null || !account.identity().userId().sameBytes(author.userId())) {
      throw refusal(
          author.name(),
          "has been dropped; a user who repeats a link's definition in collMod, or writes a job"
              + " again, becomes its author");
    }
    needs.accept(new OfAuthor(account.identity()));
  }

  /** Refuses the collections that an author may not read, by the names that they have now. */
  public Consumer<Namespace> readable(Author author) {
    return collection ->
        check(author, privileges -> privileges.need(Action.FIND, Resource.of(collection)));
  }

  private static TapdbException refusal(QualifiedName author, String why) {
    return new TapdbException(ErrorCode.UNAUTHORIZED, "the author, " + author + ", " + why);
  }
}
