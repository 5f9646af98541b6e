// SPDX-License-Identifier: Apache-2.0
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.mongodb.WriteConcern;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import io.tapdb.embedded.EmbeddedOptions;
import io.tapdb.embedded.EmbeddedTapDb;
import io.tapdb.embedded.junit.TapDbExtension;
import io.tapdb.embedded.junit.TestDatabase;
import org.bson.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class OrdersTest {
  @RegisterExtension
  static final TapDbExtension TAPDB = new TapDbExtension(EmbeddedOptions.ofMembers(3));

  private MongoClient client;
  private MongoCollection<Document> orders;

  @BeforeEach
  void connect(TestDatabase database) {
    client = MongoClients.create(database.uri());
    orders = client.getDatabase(database.name()).getCollection("orders");
  }

  @AfterEach
  void disconnect() {
    client.close();
  }

  @Test
  void ordersSurviveACrash(EmbeddedTapDb set) {
    orders.insertOne(new Document("item", "apple"));
    set.killPrimary();
    orders.insertOne(new Document("item", "pear"));
    assertEquals(2, orders.countDocuments());
  }

  @Test
  void anOrderThatOnlyThePrimaryHasIsRolledBack(EmbeddedTapDb set) {
    int successor = set.secondaries().getFirst();
    set.partition(set.primary());
    orders.withWriteConcern(WriteConcern.W1).insertOne(new Document("item", "fig"));
    set.elect(successor);
    set.heal();
    set.awaitReplication();
    assertEquals(0, orders.countDocuments());
  }
}
