// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.identity;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import java.util.Objects;

/**
 * The user in whose name a link, a clone or a job acts.
 *
 * @param name null for {@link #NONE}
 * @param userId tells the user from a later one of the same name; may be missing
 */
public record Author(QualifiedName name, Value userId) {
  /** The field in which a job or a clone stores its author. */
  public static final String FIELD = "author";

  /** Stands for work that was defined without access control, by a member, or before 0.7.0. */
  public static final Author NONE = new Author(null, Value.MISSING);

  /** The author of what a client defines; none unless it is a stored user. */
  public static Author of(Identity user) {
    return user.generation() == Identity.LASTING ? NONE : new Author(user.name(), user.userId());
  }

  /** Reads what {@link #encode} has written. Anything else names a user that cannot exist. */
  public static Author decode(Value stored) {
    if (stored.isNullish()) {
      return NONE;
    }
    Doc fields = stored.isDocument() ? stored.doc().detached() : Doc.EMPTY;
    return new Author(
        new QualifiedName(text(fields.get("user")), text(fields.get("db"))), fields.get("userId"));
  }

  private static String text(Value value) {
    return value.isString() ? value.string() : "";
  }

  public boolean isNone() {
    return name == null;
  }

  /** The stored form; missing for {@link #NONE}. */
  public Value encode() {
    return isNone()
        ? Value.MISSING
        : Value.of(name.write(new DocWriter(), "user").put("userId", userId).build());
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Author author && encode().sameBytes(author.encode());
  }

  /** {@code USER@DB}; empty for {@link #NONE}. */
  @Override
  public String toString() {
    return isNone() ? "" : name.toString();
  }

  @Override
  public int hashCode() {
    return Objects.hashCode(name);
  }
}
