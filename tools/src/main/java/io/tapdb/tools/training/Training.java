// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.training;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoDatabase;
import io.tapdb.driver.TapClient;
import java.util.ArrayList;
import java.util.List;
import org.bson.Document;

/** Lets a new node join a set of one, and work first as its secondary, then as its primary. */
public final class Training {
  /** The JVM compiles a method, and so records it, at its 256th call. */
  private static final int ROUNDS = 280;

  /** A busy machine is slow, but a build must end. */
  private static final String OPTIONS = "w=2&timeoutMS=60000";

  private Training() {}

  /** Takes the addresses of the primary and of the new node. */
  public static void main(String[] arguments) {
    run(arguments[0], arguments[1], ROUNDS);
  }

  static void run(String primary, String newcomer, int rounds) {
    try (MongoClient client = MongoClients.create(uri("mongodb", primary))) {
      MongoDatabase admin = client.getDatabase("admin");
      addMember(admin, newcomer);
      new Orders(client, rounds).write();
      admin.runCommand(new Document("replSetStepDown", 600));
    }
    String both = primary + "," + newcomer;
    try (MongoClient client = MongoClients.create(uri("mongodb", both));
        TapClient own = TapClient.connect(uri("tapdb", both))) {
      Orders orders = new Orders(client, rounds);
      orders.write();
      orders.change();
      orders.read();
      orders.useOwnDriver(own);
    }
  }

  private static String uri(String scheme, String hosts) {
    return scheme + "://" + hosts + "/?" + OPTIONS;
  }

  private static void addMember(MongoDatabase admin, String host) {
    Document config =
        admin.runCommand(new Document("replSetGetConfig", 1)).get("config", Document.class);
    List<Document> members = new ArrayList<>(config.getList("members", Document.class));
    members.add(new Document("_id", members.size()).append("host", host));
    config.append("members", members).append("version", config.getInteger("version") + 1);
    admin.runCommand(new Document("replSetReconfig", config));
  }
}
