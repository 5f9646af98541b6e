// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.chaos.work;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCollection;
import io.tapdb.driver.TapDatabase;
import io.tapdb.driver.TapOptions;
import io.tapdb.driver.TapReadConcern;
import io.tapdb.driver.TapSession;
import io.tapdb.sim.client.CausalConsistency;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import org.bson.Document;

/**
 * Clients with causally consistent sessions. Each appends to its own diary and reads its own and
 * those of others on any member, all at {@code majority}.
 */
public final class CausalSessions implements Workload, AutoCloseable {
  private static final String NAME = "diaries";
  private static final int CLIENTS = 3;

  private final List<TapSession> sessions = new ArrayList<>();
  private final List<TapCollection<Document>> documents = new ArrayList<>();
  private final CausalConsistency book = new CausalConsistency(CLIENTS);

  /** Empty diaries. */
  public CausalSessions(TapClient client) {
    for (int i = 0; i < CLIENTS; i++) {
      TapSession session = client.startSession(TapSession.Kind.CAUSAL);
      sessions.add(session);
      documents.add(client.database().collection(NAME).withSession(session));
    }
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public int clients() {
    return CLIENTS;
  }

  @Override
  public boolean step(int client, RandomGenerator random) {
    if (random.nextInt(3) == 0) {
      write(client);
      return true;
    }
    int diary = random.nextInt(CLIENTS);
    Document found =
        AnyMemberReads.find(
                documents.get(client), TapReadConcern.MAJORITY, new Document("_id", diary), random)
            .first();
    if (found == null) {
      book.shown(client, diary, 0, 0);
    } else {
      book.shown(client, diary, found.getLong("n"), found.getLong("seen"));
    }
    return false;
  }

  /** A smaller number that arrives late must not hide a larger one. */
  private void write(int client) {
    long seen = book.known(client, book.neighbour(client));
    long number = book.next(client);
    documents
        .get(client)
        .updateOne(
            new Document("_id", client),
            new Document("$max", new Document("n", number).append("seen", seen)),
            new TapOptions().upsert(true));
    book.written(client, number);
  }

  @Override
  public List<String> check(TapDatabase end) {
    List<Long> numbers = new ArrayList<>();
    for (int diary = 0; diary < CLIENTS; diary++) {
      Document found = end.collection(NAME).findOne(new Document("_id", diary));
      numbers.add(found == null ? 0L : found.getLong("n"));
    }
    return book.check(numbers);
  }

  @Override
  public void close() {
    sessions.forEach(TapSession::close);
  }
}
