// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.client;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * What clients with causally consistent sessions know of each other's diaries. Each client writes
 * increasing numbers to its diary, and with each the number that it last saw in its neighbor's. A
 * read must return no less than the reader has written, read, or learned from another diary.
 * Thread-safe.
 */
public final class CausalConsistency {
  /** For each reader and diary, the least number that a read must return. */
  private final long[][] known;

  private final long[] sent;
  private final List<String> problems = new ArrayList<>();

  /** Empty diaries of that many clients. */
  public CausalConsistency(int clients) {
    this.known = new long[clients][clients];
    this.sent = new long[clients];
  }

  /** The number of clients, each with a diary. */
  public int clients() {
    return sent.length;
  }

  /** The neighbor whose number a client writes down with its own. */
  public int neighbour(int client) {
    return (client + 1) % sent.length;
  }

  /** What a client knows of a diary. */
  public synchronized long known(int client, int diary) {
    return known[client][diary];
  }

  /** The next number for a client's diary; whether it is written is not known yet. */
  public synchronized long next(int client) {
    return ++sent[client];
  }

  /** The write of that number was acknowledged. */
  public synchronized void written(int client, long number) {
    learn(client, client, number);
  }

  private void learn(int client, int diary, long number) {
    known[client][diary] = Math.max(known[client][diary], number);
  }

  /**
   * A client has read a diary.
   *
   * @param number the number in it, 0 if it is empty
   * @param ofNeighbour what its owner had seen in its neighbor's
   */
  public synchronized void shown(int client, int diary, long number, long ofNeighbour) {
    if (number < known[client][diary] || number > sent[diary]) {
      problems.add(
          String.format(
              Locale.ROOT,
              "client %d was shown %d in diary %d; it knew of %d, and %d was the last one sent",
              client,
              number,
              diary,
              known[client][diary],
              sent[diary]));
    }
    learn(client, diary, number);
    learn(client, neighbour(diary), ofNeighbour);
  }

  /** The violations found so far. */
  public synchronized List<String> problems() {
    return List.copyOf(problems);
  }

  /** Compares with the diaries at the end of the run. */
  public synchronized List<String> check(List<Long> numbers) {
    List<String> all = new ArrayList<>(problems);
    for (int diary = 0; diary < sent.length; diary++) {
      for (int client = 0; client < sent.length; client++) {
        if (known[client][diary] > numbers.get(diary)) {
          all.add("diaries end as " + numbers + "; known was " + Arrays.deepToString(known));
          return all;
        }
      }
    }
    return all;
  }
}
