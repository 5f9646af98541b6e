// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.auth.account;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.Uuids;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.modify.DocumentEdit;
import io.tapdb.engine.modify.StoredDocuments;
import io.tapdb.replica.auth.scram.Credential;
import io.tapdb.replica.auth.scram.Scram;
import io.tapdb.replica.identity.Identity;
import io.tapdb.replica.identity.QualifiedName;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.random.RandomGenerator;

/** The changes of users. Each throws a {@link TapdbException} if it is not possible. */
public final class UserEdits {
  private static final int UUID_SUBTYPE = 4;
  private static final int MAX_NAME_BYTES = 10_000;

  private final DocumentEdit edit;
  private final RandomGenerator random;

  public UserEdits(DocumentEdit edit, RandomGenerator random) {
    this.edit = edit;
    this.random = random;
  }

  /** Checks the name of a new user or role. */
  public static void checkName(QualifiedName name, String kind) {
    if (name.name().isEmpty()
        || name.name().indexOf('\0') >= 0
        || name.name().getBytes(UTF_8).length > MAX_NAME_BYTES) {
      throw AccountFields.bad(
          "the name of a "
              + kind
              + " must have 1 to "
              + MAX_NAME_BYTES
              + " bytes and no null character");
    }
    if (name.database().equals("local")) {
      throw AccountFields.bad("the database local is not replicated and cannot have a " + kind);
    }
    if (name.name().equals(Identity.MEMBER.name().name())) {
      throw AccountFields.bad("the name " + name.name() + " is reserved for members of the set");
    }
  }

  /** Whether there is no user and no role. */
  public boolean isFirst() {
    return edit.stored().isEmpty(User.STORED) && edit.stored().isEmpty(Role.STORED);
  }

  /** Whether the user exists. */
  public boolean has(QualifiedName name) {
    return edit.stored().find(User.STORED, name.id()) != null;
  }

  /**
   * Adds a user.
   *
   * @param fields those of its document from {@code credentials} on
   */
  public void create(QualifiedName name, Doc fields) {
    checkName(name, "user");
    if (has(name)) {
      throw new TapdbException(ErrorCode.USER_EXISTS, "the user " + name + " already exists");
    }
    checkRoles(name, fields);
    AuthSchema.complete(edit, random);
    edit.createIfMissing(User.STORED, uniqueIndex("user"));
    DocWriter stored = new DocWriter().put("_id", name.id()).put("userId", newId());
    edit.put(User.STORED, name.write(stored, "user").copyAll(fields).build());
  }

  /** The specification of the index on the names of users or roles. */
  static Doc uniqueIndex(String kind) {
    return Json.parse("{key: {" + kind + ": 1, db: 1}, name: '" + kind + "_1_db_1', unique: true}");
  }

  private Value newId() {
    UUID id = Uuids.random(random);
    ByteBuffer bytes = ByteBuffer.allocate(2 * Long.BYTES);
    bytes.putLong(id.getMostSignificantBits()).putLong(id.getLeastSignificantBits());
    return Value.binary(UUID_SUBTYPE, bytes.array());
  }

  /** Replaces fields of a user's document. */
  public void update(QualifiedName name, Doc fields) {
    Doc stored = stored(name);
    checkRoles(name, fields);
    edit.put(User.STORED, AccountFields.replaced(stored, fields));
  }

  /**
   * Gives a user new credentials.
   *
   * @param asRoot whether it also gets the role {@code root} and loses its own restrictions
   */
  public void reset(QualifiedName name, Doc credentials, boolean asRoot) {
    Doc stored = stored(name);
    DocWriter fields = new DocWriter().put("credentials", credentials);
    if (asRoot) {
      Set<QualifiedName> roles = rolesOf(name, stored);
      roles.add(BuiltinRoles.ROOT);
      fields
          .put("roles", AccountFields.rolesValue(roles))
          .put(AccountFields.RESTRICTIONS, Restrictions.NONE.shown());
    }
    edit.put(User.STORED, AccountFields.replaced(stored, fields.build()));
  }

  /** The field {@code credentials} with only some of the mechanisms that the user has. */
  public Doc credentialsFor(QualifiedName name, Set<Scram> kept) {
    Map<Scram, Credential> credentials = new TreeMap<>(User.parse(stored(name)).credentials());
    if (!credentials.keySet().containsAll(kept)) {
      throw AccountFields.bad("a mechanism can only be added together with a password");
    }
    credentials.keySet().retainAll(kept);
    return User.credentialsDoc(credentials);
  }

  public void grantRoles(QualifiedName name, List<QualifiedName> granted) {
    Doc stored = stored(name);
    new RoleEdits(edit, random).checkGrantable(granted);
    Set<QualifiedName> roles = rolesOf(name, stored);
    roles.addAll(granted);
    edit.put(User.STORED, AccountFields.withRoles(stored, roles));
  }

  public void revokeRoles(QualifiedName name, List<QualifiedName> revoked) {
    Doc stored = stored(name);
    edit.put(User.STORED, new RoleEdits(edit, random).without(name, stored, revoked));
  }

  public void drop(QualifiedName name) {
    stored(name);
    edit.remove(User.STORED, name.id());
  }

  /** Drops the users of a database, as many as the edit holds, and says how many. */
  public int dropAll(String database) {
    int dropped = 0;
    for (String id : idsIn(edit.stored(), User.STORED, database)) {
      if (edit.isFull()) {
        break;
      }
      edit.remove(User.STORED, id);
      dropped++;
    }
    return dropped;
  }

  /** The {@code _id} of each user or role of a database, or of all if its name is empty. */
  static List<String> idsIn(StoredDocuments stored, Namespace collection, String database) {
    List<String> ids = new ArrayList<>();
    stored.forEachOf(collection, database, document -> ids.add(document.get("_id").string()));
    return ids;
  }

  static Set<QualifiedName> rolesOf(QualifiedName holder, Doc stored) {
    return new LinkedHashSet<>(AccountFields.roles(stored.get("roles"), holder.database()));
  }

  private void checkRoles(QualifiedName name, Doc fields) {
    if (fields.has("roles")) {
      new RoleEdits(edit, random).checkGrantable(rolesOf(name, fields));
    }
  }

  private Doc stored(QualifiedName name) {
    Doc stored = edit.stored().find(User.STORED, name.id());
    if (stored == null) {
      throw new TapdbException(ErrorCode.USER_NOT_FOUND, "the user " + name + " does not exist");
    }
    return stored;
  }
}
