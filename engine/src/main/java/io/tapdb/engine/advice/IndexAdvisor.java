// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.advice;

import io.tapdb.document.CostlySearch;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.plan.ScanContext;
import io.tapdb.engine.query.Queries;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Finds the indexes that would serve the costly searches of a collection. Thread-safe. */
public final class IndexAdvisor {
  /**
   * An index to create.
   *
   * @param options those that {@code createIndex} needs
   * @param savings the work that each search would have been spared. One that needs several indexes
   *     gives each an equal share.
   */
  public record Advice(NewIndex index, Doc options, Map<CostlySearch, Long> savings) {
    /** The work that all its searches would have been spared. */
    public long saving() {
      return savings.values().stream().mapToLong(Long::longValue).sum();
    }
  }

  /**
   * What was found for the searches of a collection.
   *
   * @param served the searches that its present indexes serve well
   */
  public record Findings(List<Advice> advice, Set<CostlySearch> served) {}

  private record Choice(WhatIf search, WhatIf.Outcome outcome) {
    int fields() {
      return outcome.indexes().stream().mapToInt(index -> index.key().size()).max().orElseThrow();
    }
  }

  /** A search shares a longer index if that needs at most so many times the work of its own. */
  private static final int SHARING_FACTOR = 2;

  /** If so many indexes differ only in a field of one embedded document, its names are data. */
  private static final int MIN_NAMES = 5;

  private final Function<Namespace, ReadView> views;
  private final Queries queries;

  /**
   * Creates the advisor.
   *
   * @param views opens the newest snapshot that has a collection
   */
  public IndexAdvisor(Function<Namespace, ReadView> views, Queries queries) {
    this.views = views;
    this.queries = queries;
  }

  /**
   * The advice for searches of one collection; none for a time series collection.
   *
   * @param serving gets the indexes that would serve a search by now, even if it has not run since
   */
  public Findings advise(
      Namespace namespace,
      List<CostlySearch> searches,
      BiConsumer<CollectionEntry, IndexEntry> serving,
      Operation operation) {
    try (ReadView view = views.apply(namespace)) {
      CollectionEntry collection = view.find(namespace);
      if (collection == null || collection.isTimeSeries()) {
        return new Findings(List.of(), Set.of());
      }
      Consumer<IndexEntry> serves = index -> serving.accept(collection, index);
      List<WhatIf> open = new ArrayList<>();
      Set<CostlySearch> served = new HashSet<>();
      for (CostlySearch search : searches) {
        Optional<WhatIf> parsed =
            attempt(() -> new WhatIf(queries, view, search, serves, operation), operation);
        Optional<Boolean> isServed = parsed.flatMap(each -> attempt(each::isServed, operation));
        if (isServed.orElse(false)) {
          served.add(search);
        } else if (isServed.isPresent()) {
          open.add(parsed.orElseThrow());
        }
      }
      if (open.isEmpty()) {
        return new Findings(List.of(), served);
      }
      try (ScanContext context = ScanContext.borrowed(view, collection)) {
        context.operation(operation);
        DocumentSample sample = DocumentSample.ofCollection(context);
        List<Choice> choices = withWildcards(choices(open, sample, operation), sample, operation);
        return new Findings(shared(choices, collection, sample, operation), served);
      }
    }
  }

  private static List<Choice> choices(
      List<WhatIf> searches, DocumentSample sample, Operation operation) {
    Map<String, Integer> equalities = new HashMap<>();
    searches.forEach(
        search -> search.equalities().forEach(path -> equalities.merge(path, 1, Integer::sum)));
    KeyProposals proposals = new KeyProposals(sample, equalities);
    List<Choice> choices = new ArrayList<>();
    for (WhatIf search : searches) {
      attempt(() -> search.best(proposals, sample), operation)
          .ifPresent(best -> choices.add(new Choice(search, best)));
    }
    return choices;
  }

  /** Replaces many indexes on the fields of one embedded document by a wildcard index. */
  private static List<Choice> withWildcards(
      List<Choice> choices, DocumentSample sample, Operation operation) {
    Map<String, Set<String>> replaced = new HashMap<>();
    for (Choice choice : choices) {
      for (NewIndex own : choice.outcome.indexes()) {
        own.asWildcard()
            .ifPresent(
                wide ->
                    replaced
                        .computeIfAbsent(wide.identity(), unused -> new HashSet<>())
                        .add(own.identity()));
      }
    }
    List<Choice> all = new ArrayList<>();
    for (Choice choice : choices) {
      List<NewIndex> own = choice.outcome.indexes();
      all.add(
          own.getFirst()
              .asWildcard()
              .filter(wide -> own.size() == 1 && replaced.get(wide.identity()).size() >= MIN_NAMES)
              .flatMap(
                  wide ->
                      attempt(() -> choice.search.with(List.of(wide), List.of(sample)), operation))
              .filter(outcome -> choice.search.saving(outcome) > 0)
              .map(outcome -> new Choice(choice.search, outcome))
              .orElse(choice));
    }
    return all;
  }

  /** The longest keys are taken first, so that the searches with shorter ones can share them. */
  private static List<Advice> shared(
      List<Choice> choices,
      CollectionEntry collection,
      DocumentSample sample,
      Operation operation) {
    choices.sort(Comparator.comparingInt(Choice::fields).reversed());
    Set<String> names = new HashSet<>();
    collection.indexes().forEach(index -> names.add(index.name()));
    Map<String, Advice> advice = new LinkedHashMap<>();
    for (Choice choice : choices) {
      List<NewIndex> taken = advice.values().stream().map(Advice::index).toList();
      WhatIf.Outcome outcome =
          attempt(() -> sharing(choice, taken, sample), operation).orElse(choice.outcome);
      long share = choice.search.saving(outcome) / outcome.indexes().size();
      for (NewIndex index : outcome.indexes()) {
        advice
            .computeIfAbsent(
                index.identity(),
                unused ->
                    new Advice(index, index.options(collection, names), new LinkedHashMap<>()))
            .savings
            .put(choice.search.search(), share);
      }
    }
    return List.copyOf(advice.values());
  }

  /** The outcome with indexes that have been taken in place of its own, where they do as well. */
  private static WhatIf.Outcome sharing(
      Choice choice, List<NewIndex> taken, DocumentSample sample) {
    WhatIf.Outcome best = choice.outcome;
    for (NewIndex own : choice.outcome.indexes()) {
      for (NewIndex longer : taken.stream().filter(each -> each.beginsWith(own)).toList()) {
        List<NewIndex> indexes =
            best.indexes().stream()
                .map(each -> each.equals(own) ? longer : each)
                .distinct()
                .toList();
        WhatIf.Outcome other = choice.search.with(indexes, List.of(sample));
        if (other != null && other.work() <= SHARING_FACTOR * choice.outcome.work()) {
          // this estimate has seen fewer documents
          other =
              new WhatIf.Outcome(other.indexes(), Math.max(other.work(), choice.outcome.work()));
          best = choice.search.saving(other) > 0 ? other : best;
        }
      }
    }
    return best;
  }

  /**
   * A search that fails by now gets no advice, such as one whose expression does not suit a
   * document of the sample. Its error may quote values, so it goes no further.
   */
  private static <T> Optional<T> attempt(Supplier<T> step, Operation operation) {
    try {
      return Optional.ofNullable(step.get());
    } catch (TapdbException failed) {
      operation.checkForInterrupt();
      if (failed.code() == ErrorCode.EXCEEDED_MEMORY_LIMIT) {
        throw failed;
      }
      return Optional.empty();
    }
  }
}
