// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.auth.account;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.replica.identity.Action;
import io.tapdb.replica.identity.Grants;
import io.tapdb.replica.identity.QualifiedName;
import io.tapdb.replica.identity.Resource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Reads and writes the fields that commands and stored documents of users and roles share. */
public final class AccountFields {
  /** The database of users who prove themselves by a certificate. */
  public static final String EXTERNAL = "$external";

  public static final String ADMIN = "admin";
  public static final String RESTRICTIONS = "authenticationRestrictions";

  private AccountFields() {}

  /**
   * Reads a name: a string for one in the given database, or {@code {KIND: name, db: database}}.
   *
   * @param kind {@code user} or {@code role}
   */
  public static QualifiedName name(Value given, String kind, String database) {
    if (given.isString()) {
      return new QualifiedName(given.string(), database);
    }
    Doc fields = given.isDocument() ? given.doc() : Doc.EMPTY;
    if (!fields.get(kind).isString() || !fields.get("db").isString()) {
      throw bad("a " + kind + " is named by a string or by {" + kind + ": NAME, db: DATABASE}");
    }
    String named = fields.get("db").string();
    if (!named.equals(EXTERNAL)) {
      Namespace.checkDatabase(named);
    }
    return new QualifiedName(fields.get(kind).string(), named);
  }

  /** The name in a stored document, whose {@code _id} must agree with it. */
  static QualifiedName storedName(Doc stored, String kind) {
    QualifiedName name = name(Value.of(stored), kind, "");
    if (!stored.get("_id").sameBytes(Value.of(name.id()))) {
      throw bad("_id must be the database and the name, joined by a dot");
    }
    return name;
  }

  /** Reads an array of roles, without repetitions. */
  public static List<QualifiedName> roles(Value given, String database) {
    Set<QualifiedName> roles = new LinkedHashSet<>();
    elements(given, "roles").forEach(each -> roles.add(name(each, "role", database)));
    return List.copyOf(roles);
  }

  /** An array of roles. */
  public static Value rolesValue(Collection<QualifiedName> roles) {
    DocWriter array = DocWriter.array();
    roles.forEach(role -> role.write(array.addOpen(), "role").close());
    return array.buildArray();
  }

  /** Reads an array of {@code {resource, actions}}; an unknown action is refused. */
  public static Grants privileges(Value given) {
    return privileges(
        given,
        action -> {
          throw bad("unknown action " + action + " in a privilege");
        });
  }

  /** The same, but it leaves out unknown actions, which a dump of another system may have. */
  static Grants storedPrivileges(Value stored) {
    return privileges(stored, action -> {});
  }

  private static Grants privileges(Value given, Consumer<Value> unknown) {
    Grants.Builder grants = new Grants.Builder();
    for (Value privilege : elements(given, "privileges")) {
      if (!privilege.isDocument() || privilege.doc().size() != 2) {
        throw bad("a privilege must have the two fields resource and actions");
      }
      Resource resource = resource(privilege.doc().get("resource"));
      for (Value name : elements(privilege.doc().get("actions"), "actions")) {
        Action action = name.isString() ? Action.named(name.string()) : null;
        if (action == null) {
          unknown.accept(name);
        } else {
          grants.add(resource, action);
        }
      }
    }
    return grants.build();
  }

  private static Resource resource(Value given) {
    Doc fields = given.isDocument() ? given.doc() : Doc.EMPTY;
    if (fields.size() == 1 && fields.get("cluster").sameBytes(Value.TRUE)) {
      return Resource.CLUSTER;
    }
    if (fields.size() == 1 && fields.get("anyResource").sameBytes(Value.TRUE)) {
      return Resource.ANY;
    }
    if (fields.size() != 2
        || !fields.get("db").isString()
        || !fields.get("collection").isString()) {
      throw bad(
          "a resource must be {db: NAME, collection: NAME}, where \"\" stands for all,"
              + " {cluster: true} or {anyResource: true}");
    }
    String database = fields.get("db").string();
    if (!database.isEmpty() && !database.equals(EXTERNAL)) {
      Namespace.checkDatabase(database);
    }
    return Resource.collection(database, fields.get("collection").string());
  }

  /** An array of {@code {resource, actions}}. */
  public static Value privilegesValue(Grants grants) {
    DocWriter array = DocWriter.array();
    grants
        .byResource()
        .forEach(
            (resource, actions) -> {
              array.addOpen().put("resource", resource.toDoc()).openArray("actions");
              actions.stream().map(Action::toString).sorted().forEach(array::add);
              array.close().close();
            });
    return array.buildArray();
  }

  /** The elements of a field that must be an array. */
  public static List<Value> elements(Value array, String field) {
    if (!array.isArray()) {
      throw new TapdbException(
          array.isMissing() ? ErrorCode.IDL_FAILED_TO_PARSE : ErrorCode.TYPE_MISMATCH,
          "the field '" + field + "' " + (array.isMissing() ? "is required" : "must be an array"));
    }
    List<Value> elements = new ArrayList<>();
    for (FieldCursor each = array.doc().fields(); each.next(); ) {
      elements.add(each.value());
    }
    return elements;
  }

  /** A copy of a document in which the given fields are replaced or added. */
  static Doc replaced(Doc document, Doc fields) {
    DocWriter result = new DocWriter(document.length() + fields.length());
    for (FieldCursor each = document.fields(); each.next(); ) {
      Value other = fields.get(each.name());
      result.put(each.name(), other.isMissing() ? each.value() : other);
    }
    for (FieldCursor each = fields.fields(); each.next(); ) {
      if (!document.has(each.name())) {
        result.copy(each);
      }
    }
    return result.build();
  }

  /** A copy of a user's or role's document with other roles. */
  static Doc withRoles(Doc document, Collection<QualifiedName> roles) {
    return replaced(document, new DocWriter().put("roles", rolesValue(roles)).build());
  }

  static TapdbException bad(String why) {
    return new TapdbException(ErrorCode.BAD_VALUE, why);
  }
}
