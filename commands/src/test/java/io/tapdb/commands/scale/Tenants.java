// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.scale;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.commands.Pending;
import io.tapdb.commands.TestNode;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.election.message.MemberState;
import io.tapdb.replica.ScriptedMembership;
import io.tapdb.replica.auth.access.TestClient;
import io.tapdb.replica.auth.access.UserDirectoryCache;
import io.tapdb.replica.identity.Identity;
import io.tapdb.replica.identity.QualifiedName;
import io.tapdb.replica.port.Connection;
import java.util.List;
import java.util.UUID;

/**
 * The primary of a set with access control and a number of tenants. Each has a database with two
 * collections, a validator and a view, a role and a user, an open cursor and a session, and a
 * collection in the database {@code all}.
 */
final class Tenants implements AutoCloseable {
  private static final String VALIDATOR = "{$jsonSchema: {required: ['n'], title: 'NAME'}}";

  private final TestNode node;
  private final Connection root;

  Tenants(int count) {
    ScriptedMembership set = new ScriptedMembership();
    node =
        TestClient.secured()
            .testCommands()
            .parameter("javascriptEnabled", "true")
            .parameter("clusterReplicationSlaveNum", "1")
            .audit("{atype: 'applicationMessage'}")
            .heapBytes(256L << 20)
            .largeLog()
            .membership(set)
            .start();
    set.become(ScriptedMembership.config(1), MemberState.PRIMARY, 0);
    node.commitsAlone(set);
    node.connection().identity(Identity.MEMBER);
    node.ok("admin", "{createUser: 'root', pwd: 'pw', roles: ['root']}");
    node.ok("admin", "{createRole: 'first', privileges: [], roles: []}");
    root = connect(new QualifiedName("root", "admin"), 0);
    Value credentials =
        TestNode.at(node.ok("admin", "{find: 'system.users'}"), "cursor.firstBatch.0.credentials");
    for (int number = 1; number <= count; number++) {
      add("tenant" + number, number, credentials);
    }
  }

  private void add(String name, int number, Value credentials) {
    node.ok(name, "{create: 'c', validator: " + VALIDATOR.replace("NAME", name) + "}");
    node.ok(name, "{createIndexes: 'd', indexes: [{key: {n: 1}, name: 'n'}]}");
    node.ok(name, "{create: 'v', viewOn: 'c', pipeline: []}");
    node.ok("all", "{create: '" + name + "'}");
    node.ok(name, "{createRole: 'app', privileges: [], roles: ['readWrite']}");
    // as a restore does, since deriving keys from a password takes long
    String user = "{_id: 'NAME.app', user: 'app', db: 'NAME', roles: ['app'], credentials: ";
    node.ok(
        "admin",
        "{insert: 'system.users', documents: [" + user.replace("NAME", name) + credentials + "}]}");
    Connection own = connect(new QualifiedName("app", name), number);
    String session = ", lsid: {id: {$uuid: '" + new UUID(0x4000, (1L << 63) + number) + "'}}";
    for (String request :
        List.of(
            "{insert: 'c', documents: [{n: 1}, {n: 2}], txnNumber: {$numberLong: '1'}",
            "{find: 'c', batchSize: 1")) {
      Doc reply = run(own, name, Json.parse(request + session + "}")).reply();
      assertThat(TestClient.code(reply)).as("%s", reply).isZero();
    }
  }

  private Connection connect(QualifiedName user, int number) {
    UserDirectoryCache users = node.node().access().directory();
    users.refresh();
    Connection connection = new Connection(100 + number, "10.0.0.9:" + (10_000 + number));
    connection.local("10.0.0.1:27017");
    connection.identity(users.current().account(user).identity());
    return connection;
  }

  TestNode node() {
    return node;
  }

  /** The connection of an administrator. */
  Connection root() {
    return root;
  }

  /** Runs a request, and all that it sets going. */
  Pending run(Connection from, String database, Doc request) {
    Pending pending = node.begin(from, database, request.toByteArray());
    node.threads().settle();
    return pending;
  }

  @Override
  public void close() {
    node.close();
  }
}
