// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.client;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Numbers;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Retryable writes take effect exactly once, however often they were sent and whatever happened to
 * the members that executed them.
 */
public final class ExactlyOnce {
  /** A document for each client with all numbers it has added, in order, and their count. */
  static final String LISTS = "lists";

  /** A document for each insert, with its number as the id. */
  static final String SINGLES = "singles";

  private final Map<Integer, List<Long>> added = new TreeMap<>();
  private final Set<Long> inserted = new TreeSet<>();
  private final List<String> problems = new ArrayList<>();

  /** The violations found so far. */
  public List<String> problems() {
    return problems;
  }

  /** How many numbers the client has added. */
  int countOf(int client) {
    return added.getOrDefault(client, List.of()).size();
  }

  void added(int client, long number) {
    added.computeIfAbsent(client, any -> new ArrayList<>()).add(number);
  }

  void inserted(long number) {
    inserted.add(number);
  }

  void problem(String what) {
    problems.add(what);
  }

  /**
   * Checks the documents once every client knows that all its writes took effect.
   *
   * @return descriptions of what is wrong
   */
  public List<String> check(List<Doc> lists, List<Doc> singles) {
    Map<Integer, List<Long>> found = new TreeMap<>();
    for (Doc each : lists) {
      List<Long> numbers = each.get("all").doc().values(Numbers::toLong);
      found.put(Math.toIntExact(Numbers.toLong(each.get("_id"))), numbers);
    }
    List<String> wrong = new ArrayList<>();
    if (!found.equals(added)) {
      wrong.add("clients have added " + added + ", and there is " + found);
    }
    Set<Long> ids = new HashSet<>();
    singles.forEach(each -> ids.add(Numbers.toLong(each.get("_id"))));
    if (!ids.equals(inserted)) {
      wrong.add("clients have inserted " + inserted + ", and there is " + new TreeSet<>(ids));
    }
    return wrong;
  }
}
