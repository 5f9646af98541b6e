// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.life;

import static com.mongodb.client.model.Filters.and;
import static com.mongodb.client.model.Filters.eq;
import static com.mongodb.client.model.Filters.gte;
import static com.mongodb.client.model.Filters.lt;
import static com.mongodb.client.model.Sorts.ascending;
import static com.mongodb.client.model.Updates.set;
import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.ReadConcern;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import io.tapdb.sim.life.model.Guarantee;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.bson.Document;

/** Loops over a cursor of several batches, and meanwhile moves its documents in an index. */
final class CursorWorkload implements Workload {
  private static final int INVOICES = 2000;
  private static final int STATES = 3;
  private static final int RANGE = 6;

  private final MongoCollection<Document> invoices;

  CursorWorkload(MongoDatabase database) {
    invoices = database.getCollection("invoices").withReadConcern(ReadConcern.LOCAL);
    invoices.createIndex(ascending("state", "due"));
    invoices.insertMany(
        IntStream.range(0, INVOICES)
            .mapToObj(id -> new Document("_id", id).append("state", id % STATES).append("due", id))
            .toList());
  }

  @Override
  public Guarantee guarantee() {
    return Guarantee.CURSORS;
  }

  @Override
  public void step(RandomGenerator random) {
    int first = random.nextInt(INVOICES - RANGE);
    List<Integer> returned = new ArrayList<>();
    invoices
        .find(and(gte("due", first), lt("due", first + RANGE)))
        .batchSize(random.nextInt(2, RANGE))
        .forEach(
            invoice -> {
              returned.add(invoice.getInteger("_id"));
              if (random.nextBoolean()) {
                invoices.updateOne(
                    eq(first + random.nextInt(RANGE)), set("state", random.nextInt(STATES)));
              }
            });
    assertThat(returned)
        .containsExactlyInAnyOrderElementsOf(
            IntStream.range(first, first + RANGE).boxed().toList());
  }
}
