// SPDX-License-Identifier: Apache-2.0
package io.tapdb.embedded;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/**
 * A replica set in the calling JVM, on loopback ports, with faults on demand.
 *
 * <pre>{@code
 * try (var set = EmbeddedTapDb.start(3); var client = MongoClients.create(set.uri())) {
 *   set.killPrimary();
 *   client.getDatabase("shop").getCollection("stock").insertOne(new Document());
 * }
 * }</pre>
 *
 * <p>Members are numbered from 0. All methods are thread-safe. They throw {@link EmbeddedException}
 * if the set cannot do what is asked, at the latest after a minute.
 */
public interface EmbeddedTapDb extends AutoCloseable {
  /** Starts one member in a temporary directory; it accepts writes when this returns. */
  static EmbeddedTapDb start() {
    return start(1);
  }

  /** The same with that many members. */
  static EmbeddedTapDb start(int members) {
    return start(EmbeddedOptions.ofMembers(members));
  }

  /** Starts a set, and returns when it has a primary and all others are secondaries. */
  static EmbeddedTapDb start(EmbeddedOptions options) {
    return NodeClasses.start(Objects.requireNonNull(options, "options"));
  }

  /** The connection string, for MongoDB's drivers and TapDB's, with the database {@code test}. */
  default String uri() {
    return uri("test");
  }

  /** The same with another default database. */
  String uri(String database);

  /** A connection string for one member alone, whatever its role. */
  default String directUri(int member) {
    return "mongodb://" + host(member) + "/test?directConnection=true";
  }

  /** The address and port of a member, which stay the same over restarts. */
  String host(int member);

  /** The directory with the data and the log of each member. */
  Path directory();

  /** Waits for a primary that reaches a majority, and returns its number. */
  int primary();

  /** The running members other than the {@link #primary}. */
  List<Integer> secondaries();

  /** Ends a member like {@code kill -9}: it hands nothing over, and its connections break. */
  void kill(int member);

  /** Kills the primary and returns its number, without waiting for the election. */
  default int killPrimary() {
    int primary = primary();
    kill(primary);
    return primary;
  }

  /**
   * Lets the primary hand over, waits for its successor, and returns the number of the former. The
   * only member of a set succeeds itself.
   */
  int stepDown();

  /** Makes a member the primary by an election, without waiting for the election timeout. */
  void elect(int member);

  /**
   * Starts a member again, after an orderly shutdown if it runs. It then listens and catches up.
   */
  void restart(int member);

  /**
   * Cuts these members off from the others, in place of an earlier partition: messages between the
   * two sides are lost silently. Clients still reach all members.
   */
  void partition(int... members);

  /** Lets a member receive each write that long after it was made; zero ends that. */
  void lag(int member, Duration delay);

  /** Ends the partition and all lags. */
  void heal();

  /**
   * Waits until all running members on the primary's side have applied its writes so far, and so
   * have rolled back what it lacks.
   */
  void awaitReplication();

  /**
   * Heals, turns fail points off, restarts the members that are down, and waits for replication.
   */
  void recover();

  /** Deletes all documents of a database, and keeps its collections, indexes and views. */
  void clear(String database);

  /**
   * Runs a command on a member, such as {@code configureFailPoint}.
   *
   * @param command as extended JSON
   * @return the reply as JSON, if the command succeeds
   */
  String command(int member, String database, String command);

  /** Ends all members, and deletes the directory if it is temporary. */
  @Override
  void close();
}
