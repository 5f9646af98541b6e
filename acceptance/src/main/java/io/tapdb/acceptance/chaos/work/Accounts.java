// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.chaos.work;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapDatabase;
import io.tapdb.driver.TapException;
import io.tapdb.driver.TapReadConcern;
import io.tapdb.driver.TapSession;
import io.tapdb.harness.transaction.CommandSession;
import io.tapdb.harness.transaction.CommandTransaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.bson.Document;

/**
 * Accounts as documents of two collections, with transfers by transactions. They are read in
 * transactions, in snapshot sessions and by single aggregations.
 */
public final class Accounts implements Workload {
  private static final String NAME = "accounts";
  private static final String OTHERS = "savings";
  private static final String BALANCE = "balance";
  private static final int ACCOUNTS = 8;
  private static final long EACH = 100;
  private static final int CLIENTS = 3;
  private static final List<String> LEVELS = List.of("local", "majority", "snapshot");
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final TapClient client;
  private final List<CommandSession> sessions;
  private final BankChecker book = new BankChecker(ACCOUNTS, EACH);

  /** Creates the accounts, also in a transaction, so that a member has all of them or none. */
  public Accounts(TapClient client) {
    this.client = client;
    this.sessions = IntStream.range(0, CLIENTS).mapToObj(i -> new CommandSession(client)).toList();
    CommandTransaction creation = new CommandSession(client).begin();
    for (int account = 0; account < ACCOUNTS; account++) {
      creation.insert(home(account), id(account).append(BALANCE, EACH));
    }
    if (!creation.commitSurely(TIMEOUT)) {
      throw new TapException("the accounts were not created");
    }
  }

  private static String home(int account) {
    return account % 2 == 0 ? NAME : OTHERS;
  }

  private static Document id(int account) {
    return new Document("_id", account);
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public List<String> collections() {
    return List.of(NAME, OTHERS);
  }

  @Override
  public int clients() {
    return CLIENTS;
  }

  @Override
  public boolean step(int number, RandomGenerator random) {
    switch (random.nextInt(6)) {
      case 0 -> readInTransaction(sessions.get(number).begin(), random);
      case 1 -> readInSession(random);
      case 2 -> readAtOnce(random);
      default -> {
        return transfer(sessions.get(number).begin(), random);
      }
    }
    return false;
  }

  private boolean transfer(CommandTransaction transaction, RandomGenerator random) {
    int from = random.nextInt(ACCOUNTS);
    int to = (from + random.nextInt(1, ACCOUNTS)) % ACCOUNTS;
    long amount = random.nextLong(1, EACH);
    transaction.reading(LEVELS.get(random.nextInt(LEVELS.size())));
    boolean ready = false;
    book.begin(from, to, amount);
    try {
      ready =
          random.nextBoolean()
              ? change(transaction, from, to, amount)
              : replace(transaction, from, to, amount);
      if (!ready) {
        transaction.abort();
      }
    } finally {
      if (!ready) {
        book.refused(from, to, amount);
      }
    }
    return ready && commit(transaction, from, to, amount);
  }

  private boolean commit(CommandTransaction transaction, int from, int to, long amount) {
    boolean done = transaction.commitSurely(TIMEOUT);
    if (done) {
      book.done(from, to, amount);
    } else {
      book.refused(from, to, amount);
    }
    return done;
  }

  /** Moves the amount by {@code $inc}; returns whether there was enough. */
  private static boolean change(CommandTransaction transaction, int from, int to, long amount) {
    Document solvent = id(from).append(BALANCE, new Document("$gte", amount));
    return transaction.update(home(from), solvent, moving(-amount))
        && transaction.update(home(to), id(to), moving(amount));
  }

  private static Document moving(long amount) {
    return new Document("$inc", new Document(BALANCE, amount));
  }

  /** Transfers an amount by replacing both balances, which the client has read and computed. */
  private static boolean replace(CommandTransaction transaction, int from, int to, long amount) {
    long left = balance(transaction, from) - amount;
    long more = balance(transaction, to) + amount;
    return left >= 0
        && transaction.update(home(from), id(from), setting(left))
        && transaction.update(home(to), id(to), setting(more));
  }

  private static long balance(CommandTransaction transaction, int account) {
    return transaction.find(home(account), id(account)).getFirst().getLong(BALANCE);
  }

  private static Document setting(long balance) {
    return new Document("$set", new Document(BALANCE, balance));
  }

  private void readInTransaction(CommandTransaction transaction, RandomGenerator random) {
    transaction.reading(LEVELS.get(random.nextInt(LEVELS.size())));
    List<Document> found = new ArrayList<>();
    for (String collection : collections()) {
      found.addAll(transaction.find(collection, new Document()));
    }
    shown(found);
    if (random.nextBoolean()) {
      transaction.abort();
    } else {
      transaction.commit();
    }
  }

  /** Two reads on members of the session's choice, both of one point in time. */
  private void readInSession(RandomGenerator random) {
    List<Document> found = new ArrayList<>();
    try (TapSession session = client.startSession(TapSession.Kind.SNAPSHOT)) {
      TapDatabase database = client.database().withSession(session);
      for (String collection : collections()) {
        AnyMemberReads.find(
                database.collection(collection), TapReadConcern.SNAPSHOT, new Document(), random)
            .forEach(found::add);
      }
    }
    shown(found);
  }

  private void readAtOnce(RandomGenerator random) {
    TapReadConcern concern = random.nextBoolean() ? TapReadConcern.LOCAL : TapReadConcern.MAJORITY;
    List<Document> found = new ArrayList<>();
    client
        .withReadPreference(AnyMemberReads.preference(random))
        .withReadConcern(concern)
        .database()
        .collection(NAME)
        .aggregate(List.of(new Document("$unionWith", OTHERS)))
        .forEach(found::add);
    shown(found);
  }

  private void shown(List<Document> found) {
    if (!found.isEmpty()) {
      book.shown(found.stream().map(each -> each.getLong(BALANCE)).toList());
    }
  }

  @Override
  public List<String> check(TapDatabase end) {
    List<Document> found = new ArrayList<>();
    for (String collection : collections()) {
      end.collection(collection).find().forEach(found::add);
    }
    found.sort(Comparator.comparing(each -> each.getInteger("_id")));
    return found.size() == ACCOUNTS
        ? book.check(found.stream().map(each -> each.getLong(BALANCE)).toList())
        : List.of("there are " + found.size() + " accounts instead of " + ACCOUNTS);
  }
}
