// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.auth.account;

import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.replica.auth.scram.Credential;
import io.tapdb.replica.auth.scram.Scram;
import io.tapdb.replica.identity.Identity;
import io.tapdb.replica.identity.QualifiedName;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A user, as far as logins need it.
 *
 * @param userId tells it from an earlier user of the same name; missing in old dumps
 * @param credentials empty for users of {@code $external}
 * @param roles those that were granted to it directly
 */
public record User(
    QualifiedName name,
    Value userId,
    Map<Scram, Credential> credentials,
    List<QualifiedName> roles,
    Restrictions restrictions) {
  /** The collection of all users. */
  public static final Namespace STORED = new Namespace("admin", "system.users");

  /**
   * Reads a stored user.
   *
   * @throws TapdbException if the document is malformed
   */
  public static User parse(Doc stored) {
    QualifiedName name = AccountFields.storedName(stored, "user");
    if (name.equals(Identity.MEMBER.name())) {
      // or its password would log in as a member
      throw AccountFields.bad("the name " + name + " is reserved for members of the set");
    }
    Value all = stored.get("credentials");
    Map<Scram, Credential> credentials = new TreeMap<>();
    for (Scram scram : Scram.values()) {
      Value one = all.isDocument() ? all.doc().get(scram.mechanism().toString()) : Value.MISSING;
      if (one.isDocument()) {
        credentials.put(scram, Credential.parse(scram, one.doc()));
      }
    }
    Value userId = stored.get("userId");
    return new User(
        name,
        userId.isMissing() ? userId : userId.detached(),
        Collections.unmodifiableMap(credentials),
        AccountFields.roles(stored.get("roles"), name.database()),
        Restrictions.parse(stored.get(AccountFields.RESTRICTIONS)));
  }

  /** The field {@code credentials} of a user's document. */
  public static Doc credentialsDoc(Map<Scram, Credential> credentials) {
    DocWriter fields = new DocWriter();
    credentials.forEach((scram, each) -> fields.put(scram.mechanism().toString(), each.toDoc()));
    return credentials.isEmpty() ? fields.put("external", true).build() : fields.build();
  }
}
