// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import com.mongodb.WriteConcern;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.IndexModel;
import com.mongodb.client.model.Updates;
import java.util.List;
import java.util.Objects;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bson.Document;

/**
 * Databases that are all alike. Each has a role, a user, and ten collections with three indexes and
 * ten documents. The first collection has a validator of 100 fields.
 */
record Tenants(int count) {
  static final int COLLECTIONS = 10;

  private static final int DOCUMENTS = 10;
  private static final int FIELDS = 100;

  /** Users with certificates have no password, whose hashing would take most of the time. */
  private static final String OF_USERS = "$external";

  private static final List<IndexModel> INDEXES =
      Stream.of("{customer: 1}", "{status: 1, date: -1}")
          .map(keys -> new IndexModel(Document.parse(keys)))
          .toList();
  private static final Document VALIDATOR = validator();

  private static Document validator() {
    Document fields = new Document();
    for (int i = 0; i < FIELDS; i++) {
      fields.append("field" + i, new Document("bsonType", "string").append("maxLength", 80));
    }
    return new Document(
        "$jsonSchema", new Document("required", List.of("field0")).append("properties", fields));
  }

  private static String name(int tenant) {
    return "tenant" + tenant;
  }

  private static MongoDatabase database(Side side, String name) {
    return side.servers().client().getDatabase(name).withWriteConcern(WriteConcern.MAJORITY);
  }

  /** Creates all of them, one after the other. */
  void create(Side side) {
    for (int tenant = 0; tenant < count; tenant++) {
      String name = name(tenant);
      MongoDatabase database = database(side, name);
      database.runCommand(new Document("create", "c0").append("validator", VALIDATOR));
      for (int number = 0; number < COLLECTIONS; number++) {
        fill(database.getCollection("c" + number));
      }
      database.runCommand(
          new Document("createRole", "app")
              .append("privileges", List.of())
              .append("roles", List.of("readWrite")));
      database(side, OF_USERS)
          .runCommand(new Document("createUser", "CN=" + name).append("roles", role("app", name)));
    }
  }

  private static void fill(MongoCollection<Document> collection) {
    collection.createIndexes(INDEXES);
    collection.insertMany(
        IntStream.range(0, DOCUMENTS)
            .mapToObj(
                id ->
                    new Document("_id", id)
                        .append("customer", id)
                        .append("status", "open")
                        .append("field0", "text"))
            .toList());
  }

  private static List<Document> role(String role, String database) {
    return List.of(new Document("role", role).append("db", database));
  }

  /** Reads a document of any collection by a secondary index. */
  void read(Side side, RandomGenerator random) {
    Objects.requireNonNull(
        database(side, name(random.nextInt(count)))
            .getCollection("c" + random.nextInt(COLLECTIONS))
            .find(Filters.eq("customer", random.nextInt(DOCUMENTS)))
            .first());
  }

  /** Changes a document under the validator of any tenant. */
  void update(Side side, RandomGenerator random) {
    database(side, name(random.nextInt(count)))
        .getCollection("c0")
        .updateOne(
            Filters.eq(random.nextInt(DOCUMENTS)), Updates.set("field1", "n" + random.nextLong()));
  }

  /** Gives the user of any tenant a role, and takes it away again. */
  void changeUser(Side side, RandomGenerator random) {
    String name = name(random.nextInt(count));
    for (String command : List.of("grantRolesToUser", "revokeRolesFromUser")) {
      database(side, OF_USERS)
          .runCommand(new Document(command, "CN=" + name).append("roles", role("dbAdmin", name)));
    }
  }

  /** Gives any tenant one more collection like the others, and drops it. */
  void addAndDrop(Side side, RandomGenerator random) {
    MongoCollection<Document> more =
        database(side, name(random.nextInt(count))).getCollection("more");
    fill(more);
    more.drop();
  }

  /** Lists all databases with their sizes. */
  void list(Side side) {
    Document reply = database(side, "admin").runCommand(new Document("listDatabases", 1));
    if (reply.getList("databases", Document.class).size() < count) {
      throw new IllegalStateException(side.name() + " lists fewer databases than it has tenants");
    }
  }
}
