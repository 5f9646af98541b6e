// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.chaos.work;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks transactions that append numbers to several lists and read them: all or none of the
 * numbers of a transaction are in the lists, once; it reads its own numbers and nothing that is not
 * committed; and the order of the transactions has no cycle. Thread-safe.
 */
final class AppendChecker {
  private final List<Attempt> attempts = new ArrayList<>();
  private final Map<Long, Attempt> writers = new HashMap<>();

  /** The longest version of each list that a committed transaction has read. */
  private final Map<Integer, List<Long>> shown = new HashMap<>();

  private final List<String> problems = new ArrayList<>();

  private enum Outcome {
    UNKNOWN,
    COMMITTED,
    ABORTED
  }

  synchronized Attempt begin() {
    Attempt attempt = new Attempt(attempts.size());
    attempts.add(attempt);
    return attempt;
  }

  /** One transaction. */
  final class Attempt {
    private final int id;
    private final Map<Integer, List<Long>> appended = new HashMap<>();

    /** What others had written to the lists that it has read; dropped when it ends. */
    private final Map<Integer, List<Long>> read = new HashMap<>();

    private final Map<Integer, Integer> lengths = new HashMap<>();
    private Outcome outcome = Outcome.UNKNOWN;

    private Attempt(int id) {
      this.id = id;
    }

    /** It appends a number to a list. */
    void append(int list, long number) {
      synchronized (AppendChecker.this) {
        appended.computeIfAbsent(list, any -> new ArrayList<>()).add(number);
        writers.put(number, this);
      }
    }

    /** It has read a list. */
    void shown(int list, List<Long> numbers) {
      synchronized (AppendChecker.this) {
        List<Long> mine = appended.getOrDefault(list, List.of());
        int others = numbers.size() - mine.size();
        if (others < 0 || !numbers.subList(others, numbers.size()).equals(mine)) {
          problems.add(this + " has appended " + mine + " to list " + list + ": " + numbers);
          return;
        }
        List<Long> before = read.putIfAbsent(list, List.copyOf(numbers.subList(0, others)));
        if (before != null && !before.equals(numbers.subList(0, others))) {
          problems.add(this + " reads list " + list + " as " + before + " and as " + numbers);
        }
      }
    }

    /** It is committed. */
    void done() {
      synchronized (AppendChecker.this) {
        outcome = Outcome.COMMITTED;
        read.forEach(this::compare);
        read.clear();
      }
    }

    /** It has not been committed and never will be. */
    void refused() {
      synchronized (AppendChecker.this) {
        outcome = Outcome.ABORTED;
        read.clear();
      }
    }

    private void compare(int list, List<Long> numbers) {
      lengths.put(list, numbers.size());
      List<Long> longest = shown.getOrDefault(list, List.of());
      if (!ListChecker.isBeginning(longest, numbers)
          && !ListChecker.isBeginning(numbers, longest)) {
        problems.add("list " + list + " was shown as " + longest + " and as " + numbers);
      }
      if (numbers.size() > longest.size()) {
        shown.put(list, numbers);
      }
    }

    @Override
    public String toString() {
      return "transaction " + id + " " + appended;
    }
  }

  /** Checks the final lists. */
  synchronized List<String> check(Map<Integer, List<Long>> found) {
    List<String> all = new ArrayList<>(problems);
    Set<Long> there = new HashSet<>();
    found.forEach(
        (list, numbers) -> {
          for (long number : numbers) {
            if (!writers.containsKey(number)) {
              all.add("list " + list + " has " + number + ", which nobody added");
            } else if (!there.add(number)) {
              all.add("list " + list + " has " + number + " twice: " + numbers);
            }
          }
        });
    shown.forEach(
        (list, beginning) -> {
          List<Long> end = found.getOrDefault(list, List.of());
          if (!ListChecker.isBeginning(beginning, end)) {
            all.add("list " + list + " was shown as " + beginning + " and ends as " + end);
          }
        });
    attempts.forEach(attempt -> checkWhole(attempt, there, all));
    if (all.isEmpty()) {
      checkOrder(found, all);
    }
    return all;
  }

  private static void checkWhole(Attempt attempt, Set<Long> there, List<String> all) {
    List<Long> sent = attempt.appended.values().stream().flatMap(List::stream).toList();
    long kept = sent.stream().filter(there::contains).count();
    boolean isRight =
        switch (attempt.outcome) {
          case COMMITTED -> kept == sent.size();
          case ABORTED -> kept == 0;
          case UNKNOWN -> kept == 0 || kept == sent.size();
        };
    if (!isRight) {
      all.add(attempt + " is " + attempt.outcome + ", and " + kept + " of its numbers are there");
    }
  }

  private void checkOrder(Map<Integer, List<Long>> found, List<String> all) {
    Precedence order = new Precedence();
    for (List<Long> numbers : found.values()) {
      for (int i = 1; i < numbers.size(); i++) {
        order.depends(writer(numbers, i - 1), writer(numbers, i));
      }
    }
    for (Attempt attempt : attempts) {
      attempt.lengths.forEach(
          (list, length) -> {
            List<Long> numbers = found.getOrDefault(list, List.of());
            if (length > 0) {
              order.depends(writer(numbers, length - 1), attempt.id);
            }
            if (length < numbers.size()) {
              order.misses(attempt.id, writer(numbers, length));
            }
          });
    }
    List<Integer> cycle = order.cycle();
    if (!cycle.isEmpty()) {
      all.add(
          "each precedes the next, and the last the first: "
              + cycle.stream().map(this::at).toList());
    }
  }

  private int writer(List<Long> numbers, int place) {
    return writers.get(numbers.get(place)).id;
  }

  private String at(int id) {
    return attempts.get(id) + " read " + attempts.get(id).lengths;
  }
}
