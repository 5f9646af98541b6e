// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.auth.account;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.modify.StoredDocuments;
import io.tapdb.replica.auth.scram.Credential;
import io.tapdb.replica.auth.scram.Scram;
import io.tapdb.replica.identity.Identity;
import io.tapdb.replica.identity.QualifiedName;
import io.tapdb.replica.identity.SignOn;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/** All users and roles at one moment, in memory. Thread-safe; what it shows never changes. */
public final class UserDirectory {
  /** Some 20 MB. */
  private static final int MAX_INHERITED_PRIVILEGES = 50_000;

  /** The id of every user whose roles come from a token; a stored user has a UUID, or none. */
  private static final Value BY_GROUPS = Value.of("groups");

  /** What the texts begin with by which users and roles are looked up. */
  private static final String ID = "i";

  private static final String NAME = "n";
  private static final String SUBJECT = "s";
  private static final String HOLDS = "h";

  /** More databases than a message has room for. */
  private static final int MAX_NAMESAKES = 200;

  private static final Parsed.Kind<User> USERS =
      new Parsed.Kind<>(User.STORED, User::parse, UserDirectory::textsOf);
  private static final Parsed.Kind<Role> ROLES =
      new Parsed.Kind<>(Role.STORED, Role::parse, role -> textsOf(role.name(), role.roles()));

  private final long generation;
  private final StoredDocuments.Moment moment;
  private final boolean hasSchema;
  private final Parsed<User> users;
  private final Parsed<Role> roles;

  /** By the roles that users name. Each has a copy of the privileges of all that those inherit. */
  private final Cache<List<QualifiedName>, Inheritance> inherited =
      Caffeine.newBuilder()
          .maximumWeight(MAX_INHERITED_PRIVILEGES)
          .weigher((List<QualifiedName> named, Inheritance all) -> weightOf(all))
          .executor(Runnable::run)
          .build();

  private final byte[] secret;

  /**
   * Reads all users and roles.
   *
   * @param generation differs from that of every earlier directory of the node
   */
  public UserDirectory(StoredDocuments stored, long generation) {
    this(stored, generation, Parsed.of(USERS, stored), Parsed.of(ROLES, stored));
  }

  private UserDirectory(
      StoredDocuments stored, long generation, Parsed<User> users, Parsed<Role> roles) {
    this.generation = generation;
    this.moment = stored.moment();
    this.users = users;
    this.roles = roles;
    byte[] shared = AuthSchema.secret(stored);
    this.hasSchema = shared != null;
    // users that were inserted directly came without a secret; their keys are as hard to guess
    this.secret = shared != null ? shared : users.first(stored).toByteArray();
  }

  /** The directory of another moment. It reads only what has changed, if the engine knows that. */
  public UserDirectory at(StoredDocuments stored, long next) {
    return stored
        .changesSince(moment)
        .map(
            changes ->
                new UserDirectory(
                    stored, next, users.after(changes, stored), roles.after(changes, stored)))
        .orElseGet(() -> new UserDirectory(stored, next));
  }

  private static List<String> textsOf(User user) {
    QualifiedName name = user.name();
    List<String> texts = textsOf(name, user.roles());
    texts.add(NAME + name.name());
    String subject =
        name.database().equals(AccountFields.EXTERNAL) ? Subjects.of(name.name()) : null;
    if (subject != null) {
      texts.add(SUBJECT + subject);
    }
    return texts;
  }

  private static List<String> textsOf(QualifiedName name, List<QualifiedName> held) {
    List<String> texts = new ArrayList<>(List.of(ID + name.id()));
    held.stream()
        .filter(role -> !BuiltinRoles.has(role))
        .forEach(role -> texts.add(HOLDS + role.id()));
    return texts;
  }

  /**
   * Passes on the stored users and roles that may have been granted one of the roles with these
   * ids, each with its collection.
   */
  void forEachHolder(Set<String> ids, StoredDocuments stored, BiConsumer<Namespace, Doc> action) {
    UserDirectory now = at(stored, generation);
    for (Parsed<?> all : List.of(now.users, now.roles)) {
      all.candidates(ids.stream().map(id -> HOLDS + id), stored)
          .forEach(document -> action.accept(all.kind().collection(), document));
    }
  }

  public long generation() {
    return generation;
  }

  /** Whether there is no user and no role, not even a malformed one. */
  public boolean isEmpty() {
    return users.isEmpty() && roles.isEmpty();
  }

  /** Whether it is empty, and not because all users and roles were dropped. */
  public boolean isUnused() {
    return isEmpty() && !hasSchema;
  }

  /** The documents that were left out, each with what is wrong with it. */
  public Map<String, String> malformed() {
    Map<String, String> errors = new TreeMap<>();
    for (Parsed<?> all : List.of(users, roles)) {
      all.malformed().values().forEach(each -> errors.put(each.document(), each.error()));
    }
    return errors;
  }

  /** The user of that name, or null. */
  public User user(QualifiedName name) {
    User found = users.byText().last(ID + name.id());
    // a name that a client has sent may have a dot in its database
    return found != null && found.name().equals(name) ? found : null;
  }

  /** The role of that name if it is not built in, or null. */
  public Role role(QualifiedName name) {
    Role found = roles.byText().last(ID + name.id());
    return found != null && found.name().equals(name) ? found : null;
  }

  /** The user of that name with what its roles bring, or null. */
  public Account account(QualifiedName name) {
    User user = user(name);
    return user == null ? null : resolve(user);
  }

  /** The same for the bearer of a token; null if it needs a stored user and has none. */
  public Account account(QualifiedName name, SignOn terms) {
    Account stored = account(name);
    Account own = terms.groups().map(groups -> accountOfGroups(name, groups)).orElse(stored);
    return own == null
        ? null
        : new Account(
            own.user(),
            own.identity().signedOn(terms, stored == null ? null : stored.identity()),
            own.restrictions());
  }

  private Account accountOfGroups(QualifiedName name, List<String> groups) {
    List<QualifiedName> existing =
        groups.stream()
            .map(group -> new QualifiedName(group, AccountFields.ADMIN))
            .filter(each -> role(each) != null)
            .toList();
    return resolve(new User(name, BY_GROUPS, Map.of(), existing, Restrictions.NONE));
  }

  /** The same for the user of a certificate, by its {@link Subjects subject}. */
  public Account accountOfSubject(String subject) {
    return users
        .byText()
        .all(SUBJECT + subject)
        .findFirst()
        .map(user -> account(user.name()))
        .orElse(null);
  }

  /** Even the largest is kept, or each of its connections would have a copy. */
  private static int weightOf(Inheritance all) {
    int weight = 1 + all.roles().size() + all.grants().byResource().size();
    return Math.min(weight, MAX_INHERITED_PRIVILEGES / 2);
  }

  private Account resolve(User user) {
    Inheritance all = inherited.get(user.roles(), named -> Inheritance.of(named, this::role));
    return new Account(
        user,
        Identity.user(user.name(), user.userId(), all.roles(), all.grants(), generation),
        all.restrictionsWith(user.restrictions()));
  }

  /** The first databases that have a user of that name. */
  public List<String> databasesOf(String user) {
    return users
        .byText()
        .all(NAME + user)
        .limit(MAX_NAMESAKES)
        .map(each -> each.name().database())
        .toList();
  }

  /**
   * The credential with which a login goes on: the user's, or one that is made up. Both cases take
   * the same work, so that time does not tell them apart.
   *
   * @param iterations what a new password would get
   */
  public Credential credential(QualifiedName name, Scram scram, int iterations) {
    Credential madeUp = Credential.madeUp(scram, secret, name.id(), iterations);
    User user = user(name);
    return user == null ? madeUp : user.credentials().getOrDefault(scram, madeUp);
  }
}
