// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.advice;

import io.tapdb.engine.advice.WhatIf.Outcome;
import io.tapdb.engine.query.SearchExample;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Picks the few indexes that give most of what an index for each search would. It takes the
 * proposal that saves most for all searches together, then the one that saves most of what is left,
 * and so on. At the end it drops those that later ones have made needless.
 */
final class IndexCover {
  /** So many proposals compete in a round: those that save most for their own search. */
  private static final int COMPETING = 8;

  /** After so many estimates, a search shares only indexes that begin like its own. */
  private static final int MAX_ESTIMATES = 2000;

  /** A search is cured when its work has been divided by this. */
  private static final int CURE = 10;

  /** A run with no more work than this is worth no further index once its search is cured. */
  private static final int LITTLE_WORK = 1000;

  /**
   * An index has to save the collection's work divided by this, unless a long search has no other.
   */
  private static final int MIN_SHARE = 100;

  /** A search with the best indexes for it alone, and the advised ones that serve it so far. */
  private static final class Need {
    private final WhatIf search;
    private final Outcome own;
    private final Map<List<String>, Optional<Outcome>> estimates = new HashMap<>();
    private Outcome served;
    private boolean isDeclined;

    Need(WhatIf search, Outcome own) {
      this.search = search;
      this.own = own;
    }

    long saving(Outcome outcome) {
      return outcome == null ? 0 : search.saving(outcome);
    }

    double work(Outcome outcome) {
      return outcome == null ? search.presentWork() : outcome.work();
    }

    boolean isCured(Outcome outcome) {
      return CURE * work(outcome) <= search.recordedWork();
    }

    /** What it gains by one outcome in place of another; 0 if that is not worth an index. */
    long gain(Outcome from, Outcome to) {
      boolean isEnough = isCured(from) && work(from) <= LITTLE_WORK;
      boolean isClearlyLess = from == null || SearchExample.MIN_GAIN * work(to) < work(from);
      return !isEnough && isClearlyLess ? Math.max(0, saving(to) - saving(from)) : 0;
    }

    boolean isUrgent() {
      return served == null && search.presentWork() > LITTLE_WORK;
    }

    long ownGain() {
      return gain(served, own);
    }

    int fields() {
      return own.indexes().stream().mapToInt(index -> index.key().size()).max().orElseThrow();
    }
  }

  private final List<Need> needs = new ArrayList<>();
  private final BiFunction<WhatIf, List<NewIndex>, Optional<Outcome>> estimator;
  private int estimates;

  /**
   * Prepares the choice.
   *
   * @param best the outcome of each search with the best indexes for it alone
   * @param estimator gives that of a search with other indexes
   */
  IndexCover(
      Map<WhatIf, Outcome> best, BiFunction<WhatIf, List<NewIndex>, Optional<Outcome>> estimator) {
    best.forEach((search, own) -> needs.add(new Need(search, own)));
    this.estimator = estimator;
  }

  /**
   * The outcome of each search that an advised index serves.
   *
   * @param work of all costly searches of the collection, also those that are served by now
   */
  Map<WhatIf, Outcome> choose(long work) {
    for (List<Need> open = open(); !open.isEmpty(); open = open()) {
      Need best = open.stream().max(Comparator.comparingLong(this::gainOfAll)).orElseThrow();
      List<Need> helped = needs.stream().filter(need -> gain(need, best) > 0).toList();
      if (gainOfAll(best) >= work / MIN_SHARE || helped.stream().anyMatch(Need::isUrgent)) {
        helped.forEach(need -> need.served = with(need, best.own.indexes()));
      } else {
        best.isDeclined = true;
      }
    }
    List.copyOf(advised().values()).reversed().forEach(this::dropIfNeedless);
    Map<WhatIf, Outcome> chosen = new LinkedHashMap<>();
    needs.stream()
        .filter(need -> need.served != null)
        .forEach(need -> chosen.put(need.search, need.served));
    return chosen;
  }

  /** Those whose proposals compete next. Of equal ones the longer wins: others can share it. */
  private List<Need> open() {
    return needs.stream()
        .filter(need -> !need.isDeclined && need.ownGain() > 0)
        .sorted(Comparator.comparingLong(Need::ownGain).reversed())
        .limit(COMPETING)
        .sorted(Comparator.comparingInt(Need::fields).reversed())
        .toList();
  }

  private long gainOfAll(Need proposer) {
    return needs.stream().mapToLong(need -> gain(need, proposer)).sum();
  }

  private long gain(Need need, Need proposer) {
    return need.ownGain() == 0 ? 0 : need.gain(need.served, with(need, proposer.own.indexes()));
  }

  private Map<String, NewIndex> advised() {
    Map<String, NewIndex> all = new LinkedHashMap<>();
    needs.stream()
        .filter(need -> need.served != null)
        .flatMap(need -> need.served.indexes().stream())
        .forEach(index -> all.putIfAbsent(index.identity(), index));
    return all;
  }

  private void dropIfNeedless(NewIndex index) {
    Map<String, NewIndex> others = advised();
    others.remove(index.identity());
    Map<Need, Outcome> without = new LinkedHashMap<>();
    for (Need need : needs) {
      if (need.served != null && identities(need.served.indexes()).contains(index.identity())) {
        Outcome other = with(need, List.copyOf(others.values()));
        if (need.saving(other) == 0 || need.gain(other, need.served) > 0) {
          return;
        }
        without.put(need, other);
      }
    }
    without.forEach((need, other) -> need.served = other);
  }

  /** The outcome of a search with some indexes; null if it would read none of them. */
  private Outcome with(Need need, List<NewIndex> indexes) {
    if (identities(indexes).containsAll(identities(need.own.indexes()))) {
      return need.own;
    }
    List<NewIndex> related = indexes.stream().filter(index -> isRelated(index, need)).toList();
    List<String> key = identities(related);
    boolean isAffordable =
        estimates < MAX_ESTIMATES || related.stream().allMatch(index -> extendsOwn(index, need));
    if (!related.isEmpty() && isAffordable && !need.estimates.containsKey(key)) {
      estimates++;
      need.estimates.put(key, estimator.apply(need.search, related).map(of -> cautious(of, need)));
    }
    return need.estimates.getOrDefault(key, Optional.empty()).orElse(null);
  }

  /**
   * An index that lacks fields of the search's own may read documents of which the sample has none.
   */
  private static Outcome cautious(Outcome outcome, Need need) {
    double work = Math.max(outcome.work(), need.own.work());
    for (NewIndex index : outcome.indexes()) {
      work = extendsOwn(index, need) ? work : Math.max(work, need.search.unseenWork(index));
    }
    return new Outcome(outcome.indexes(), work);
  }

  private static boolean isRelated(NewIndex index, Need need) {
    String first = index.paths().getFirst();
    return need.own.indexes().stream().anyMatch(own -> own.paths().contains(first));
  }

  private static boolean extendsOwn(NewIndex index, Need need) {
    return need.own.indexes().stream().anyMatch(index::beginsWith);
  }

  private static List<String> identities(List<NewIndex> indexes) {
    return indexes.stream().map(NewIndex::identity).toList();
  }
}
