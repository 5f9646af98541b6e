// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.chaos.link;

import io.tapdb.acceptance.chaos.work.AnyMemberReads;
import io.tapdb.acceptance.chaos.work.Workload;
import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapDatabase;
import java.util.List;
import java.util.random.RandomGenerator;
import org.bson.Document;

/**
 * Cluster replication of the database of {@link Accounts}: no member of the replica shows a part of
 * a transfer, and in the end both sets have the same data.
 */
public final class Replica implements Workload {
  private static final String DATABASE = "test";

  private final Side origin;
  private final Side replica;
  private final long total;

  /** Begins to replicate, and waits for the accounts to arrive. */
  public Replica(Side origin, Side replica) {
    this.origin = origin;
    this.replica = replica;
    this.total = total(origin.client().database());
    origin.admin(new Document("setClusterReplication", DATABASE).append("enabled", true));
    if (!Side.becomesTrue(this::isEqual)) {
      throw new IllegalStateException("cluster replication does not begin: " + replica.links());
    }
    replica.set().awaitEqual();
  }

  private static long total(TapDatabase database) {
    long sum = 0;
    List<Document> both = List.of(new Document("$unionWith", "savings"));
    for (Document account : database.collection("accounts").aggregate(both)) {
      sum += account.getLong("balance");
    }
    return sum;
  }

  private boolean isEqual() {
    return hash(origin).equals(hash(replica));
  }

  private static String hash(Side side) {
    return side.client().database().runCommand(new Document("dbHash", 1)).getString("md5");
  }

  @Override
  public String name() {
    return "replica in " + replica.name();
  }

  @Override
  public int clients() {
    return 1;
  }

  @Override
  public boolean step(int client, RandomGenerator random) {
    TapClient anyMember = replica.client().withReadPreference(AnyMemberReads.preference(random));
    long shown = total(anyMember.database());
    if (shown != total) {
      throw new IllegalStateException("the accounts have " + shown + " instead of " + total);
    }
    return false;
  }

  @Override
  public List<String> check(TapDatabase end) {
    return Side.becomesTrue(this::isEqual)
        ? List.of()
        : List.of("it differs from its origin: " + replica.links());
  }
}
