// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.auth.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.commands.TestNode;
import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.replica.auth.account.Account;
import io.tapdb.replica.auth.account.Role;
import io.tapdb.replica.auth.account.UserDirectory;
import io.tapdb.replica.auth.scram.Credential;
import io.tapdb.replica.auth.scram.Scram;
import io.tapdb.replica.identity.Identity;
import io.tapdb.replica.identity.QualifiedName;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The users in memory follow the data, whatever changes those. */
class UserDirectoryCacheTest {
  private final TestNode node = TestClient.secured().largeLog().start();
  private final TestClient admin = TestClient.member(node);

  @BeforeEach
  void createUser() {
    admin.ok("shop", "{createRole: 'r', privileges: [], roles: ['read']}");
    admin.ok("shop", "{createUser: 'app', pwd: 'pw', roles: ['r']}");
  }

  @AfterEach
  void stop() {
    node.close();
  }

  /** Inserts users with the password of {@code app}, as a restore does. */
  private void copies(int count) {
    Doc app = TestNode.at(admin.ok("admin", "{find: 'system.users'}"), "cursor.firstBatch.0").doc();
    DocWriter insert = new DocWriter().put("insert", "system.users").openArray("documents");
    for (int i = 0; i < count; i++) {
      insert
          .addOpen()
          .put("_id", "shop.u" + i)
          .put("user", "u" + i)
          .put("db", "shop")
          .put("credentials", app.get("credentials"))
          .put("roles", app.get("roles"))
          .close();
    }
    assertThat(admin.run("admin", insert.close().build()).get("n").int32()).isEqualTo(count);
  }

  /** Copies users or roles to where mongorestore puts those of a dump. */
  private void dump(String kind) {
    node.connection().identity(Identity.MEMBER);
    DocWriter insert = new DocWriter().put("insert", "temp" + kind).openArray("documents");
    node.drain("admin", node.ok("admin", "{find: 'system." + kind + "'}")).forEach(insert::add);
    admin.run("admin", insert.close().build());
  }

  private int count(String database, String collection, String query) {
    return admin
        .ok(database, "{count: '" + collection + "', query: " + query + "}")
        .get("n")
        .int32();
  }

  @Test
  void directWritesCountAtOnceForLoginsAndSoonOnOpenConnections() {
    copies(1);
    TestClient copy = TestClient.of(node, "u0");
    copy.ok("shop", "{find: 'c'}");
    admin.ok("admin", "{update: 'system.roles', updates: [{q: {}, u: {$set: {roles: []}}}]}");
    node.threads().advance(100);
    assertThat(copy.code("shop", "{find: 'c'}")).isEqualTo(13);
    admin.ok("admin", "{delete: 'system.users', deletes: [{q: {user: 'u0'}, limit: 1}]}");
    node.threads().advance(100);
    assertThat(copy.who()).isEqualTo("nobody");
  }

  @Test
  void followingTheChangesGivesTheSameAsReadingEverything() {
    Random random = new Random(7);
    UserDirectoryCache cache = node.node().access().directory();
    for (int step = 0; step < 300; step++) {
      for (int writes = 1 + random.nextInt(3); writes > 0; writes--) {
        admin.run("admin", anyDirectWrite(random));
      }
      cache.refresh();

      UserDirectory read =
          node.engine().system().read(Operation.UNSTOPPABLE, all -> new UserDirectory(all, 0));
      assertThat(shown(cache.current())).as("step %d", step).isEqualTo(shown(read));
    }
  }

  private static String anyDirectWrite(Random random) {
    String kind = random.nextBoolean() ? "user" : "role";
    String database = "d" + random.nextInt(2);
    String name = "n" + random.nextInt(3);
    String roles = random.nextInt(5) == 0 ? "[1]" : "['n" + random.nextInt(3) + "']";
    String id = "{_id: '" + database + "." + name + "'}";
    String fields = kind + ": '" + name + "', db: '" + database + "', roles: " + roles;
    String collection = "'system." + kind + "s'";
    return random.nextInt(3) == 0
        ? "{delete: " + collection + ", deletes: [{q: " + id + ", limit: 1}]}"
        : ("{update: " + collection + ", updates: [{q: " + id + ", upsert: true,")
            + (" u: {" + fields + ", privileges: [], credentials: {}}}]}");
  }

  private static List<Object> shown(UserDirectory directory) {
    List<Object> all = new ArrayList<>(List.of(directory.malformed()));
    for (int i = 0; i < 6; i++) {
      QualifiedName name = new QualifiedName("n" + i % 3, "d" + i / 3);
      Account account = directory.account(name);
      Role role = directory.role(name);
      all.add(account == null ? "no user" : account.identity().roles());
      all.add(role == null ? "no role" : role.roles());
      all.add(directory.databasesOf(name.name()));
    }
    return all;
  }

  @Test
  void moreChangesThanTheEngineRemembersAreReadToo() {
    copies(4200);

    TestClient.of(node, "u0").ok("shop", "{find: 'c'}");
  }

  @Test
  void aDroppedRoleIsTakenFromHoldersThatWereNotReadYetOrAreMalformed() {
    admin.ok(
        "admin",
        """
        {insert: 'system.users', documents: [
          {_id: 'shop.x', user: 'x', db: 'shop', roles: ['r'], credentials: {}},
          {_id: 'shop.y', user: 'y', db: 'shop', roles: ['r'], credentials: {'SCRAM-SHA-1': {salt: 1}}}]}""");

    admin.ok("shop", "{dropRole: 'r'}");

    assertThat(count("admin", "system.users", "{roles: []}")).isEqualTo(3);
  }

  @Test
  void theUsersOfADatabaseAreNotThoseOfOneWithASimilarName() {
    for (String database : List.of("sho", "shop-", "shop0", "shops")) {
      admin.ok(database, "{createRole: 'r', privileges: [], roles: []}");
    }

    assertThat(admin.ok("shop", "{dropAllRolesFromDatabase: 1}").get("n").int32()).isOne();
    assertThat(count("admin", "system.roles", "{}")).isEqualTo(4);
  }

  @Test
  void malformedDocumentsCountAsMissingAndStopNothing() {
    admin.ok(
        "admin",
        """
        {insert: 'system.users', documents: [{_id: 1}, {_id: 'shop.x', user: 'x', db: 'shop'},
          {_id: 'shop.y', user: 'y', db: 'shop', roles: [1], credentials: 1},
          {_id: 'shop.w', user: 'w', db: 'shop', roles: [], credentials: {'SCRAM-SHA-1': {salt: 1}}},
          {_id: 'other', user: 'z', db: 'shop', roles: []}]}""");
    admin.ok(
        "admin",
        """
        {insert: 'system.roles', documents: [{_id: {a: 1}},
          {_id: 'shop.a', role: 'a', db: 'shop', privileges: [], roles: ['b', {role: '__system', db: 'admin'}]},
          {_id: 'shop.b', role: 'b', db: 'shop', roles: ['a'],
           privileges: [{resource: {db: 'shop', collection: ''}, actions: ['insert', 'moveChunk']}]}]}""");
    admin.ok("shop", "{grantRolesToUser: 'app', roles: ['a']}");
    node.restart();
    TestClient app = TestClient.of(node, "app");
    app.ok("shop", "{insert: 'c', documents: [{}]}");
    assertThat(app.code("admin", "{serverStatus: 1}")).isEqualTo(13);
    assertThat(node.node().access().directory().current().malformed()).hasSize(6);
    admin.ok("shop", "{usersInfo: {forAllDBs: true}}");
    admin.ok("shop", "{rolesInfo: 1, showPrivileges: true}");
    assertThat(admin.ok("shop", "{dropAllRolesFromDatabase: 1}").get("n").int32()).isEqualTo(3);
    assertThat(admin.ok("shop", "{dropAllUsersFromDatabase: 1}").get("n").int32()).isEqualTo(4);
  }

  @Test
  void droppingARoleIsOneEntryAndSurvivesACrash() {
    copies(3);
    admin.ok("shop", "{dropRole: 'r', writeConcern: {j: true}}");
    assertThat(count("local", "oplog.rs", "{'o.applyOps': {$size: 5}}")).isEqualTo(1);
    node.crash();
    assertThat(count("admin", "system.users", "{roles: []}")).isEqualTo(4);
    assertThat(TestClient.of(node, "u2").code("shop", "{find: 'c'}")).isEqualTo(13);
  }

  @Test
  void aDumpAddsMissingUsersOrReplacesAll() {
    admin.ok("other", "{createUser: 'stays', pwd: 'pw', roles: []}");
    dump("users");
    dump("roles");
    admin.ok("shop", "{dropRole: 'r'}");
    admin.ok("other", "{dropUser: 'stays'}");
    admin.ok("shop", "{createUser: 'later', pwd: 'pw', roles: ['dbOwner']}");
    String merge =
        "{_mergeAuthzCollections: 1, tempUsersCollection: 'admin.tempusers',"
            + " tempRolesCollection: 'admin.temproles', db: 'shop', drop: ";
    TestClient later = TestClient.of(node, "later");
    assertThat(later.code("admin", merge + "false}")).isEqualTo(13);
    admin.ok("admin", merge + "false}");
    assertThat(count("admin", "system.roles", "{}")).isEqualTo(1);
    assertThat(TestClient.of(node, "app").code("shop", "{find: 'c'}")).isEqualTo(13);

    admin.ok("admin", merge + "true}");
    TestClient.of(node, "app").ok("shop", "{find: 'c'}");
    assertThat(later.who()).isEqualTo("nobody");
    assertThat(count("admin", "system.users", "{}")).isEqualTo(1);

    assertThat(admin.code("admin", merge.replace("tempusers", "typo") + "true}")).isEqualTo(26);
    admin.ok("admin", "{insert: 'tempusers', documents: [{_id: 1}]}");
    assertThat(admin.code("admin", merge.replace("'shop'", "''") + "true}")).isEqualTo(2);
    assertThat(count("admin", "system.users", "{}")).isEqualTo(1);
  }

  @Test
  void everyUserAndRoleOfADumpArrivesAndSurvivesACrash() {
    copies(3);
    admin.ok("shop", "{createRole: 'other', privileges: [], roles: []}");
    dump("users");
    dump("roles");
    admin.ok("shop", "{dropAllUsersFromDatabase: 1}");
    admin.ok("shop", "{dropAllRolesFromDatabase: 1}");

    admin.ok(
        "admin",
        "{_mergeAuthzCollections: 1, tempUsersCollection: 'admin.tempusers',"
            + " tempRolesCollection: 'admin.temproles', db: ''}");

    assertThat(admin.ok("shop", "{rolesInfo: 1}").get("roles").doc().size()).isEqualTo(2);
    assertThat(admin.ok("admin", "{repairUsersAndRoles: 1}").get("repaired").doc().size()).isZero();
    node.crash();
    for (String user : new String[] {"app", "u0", "u1", "u2"}) {
      TestClient.of(node, user).ok("shop", "{find: 'c'}");
    }
  }

  @Test
  @Tag("full")
  void thousandsOfUsersAreChangedInSeveralEntries() {
    copies(5000);
    dump("users");
    admin.ok("shop", "{dropRole: 'r'}");
    assertThat(count("admin", "system.users", "{roles: []}")).isEqualTo(5001);
    assertThat(count("admin", "system.roles", "{}")).isZero();
    assertThat(admin.ok("shop", "{dropAllUsersFromDatabase: 1}").get("n").int32()).isEqualTo(5001);
    assertThat(node.node().access().directory().current().isEmpty()).isTrue();
    admin.ok(
        "admin", "{_mergeAuthzCollections: 1, tempUsersCollection: 'admin.tempusers', db: ''}");
    assertThat(count("admin", "system.users", "{}")).isEqualTo(5001);
  }

  @Test
  void aStoredUserWithTheNameOfMembersDoesNotLogInAsOne() {
    Credential keys =
        Scram.SHA_1.credential(Scram.SHA_1.secret("__system", "pw"), 5000, new byte[16]);
    admin.ok(
        "admin",
        "{insert: 'system.users', documents: [{_id: 'local.__system', user: '__system', db: 'local', roles: [], credentials: {'SCRAM-SHA-1': "
            + keys.toDoc()
            + "}}]}");
    TestClient client = new TestClient(node);
    assertThat(TestClient.code(client.login(Scram.SHA_1, "local", "__system", "pw").getLast()))
        .isEqualTo(18);
    assertThat(client.who()).isEqualTo("nobody");
  }
}
