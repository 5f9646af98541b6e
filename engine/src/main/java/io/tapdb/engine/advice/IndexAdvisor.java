// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.advice;

import io.tapdb.document.CostlySearch;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.advice.WhatIf.Outcome;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.plan.ScanContext;
import io.tapdb.engine.query.Queries;
import java.util.ArrayList;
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

/** Finds a few indexes that would serve the costly searches of a collection. Thread-safe. */
public final class IndexAdvisor {
  /**
   * An index to create.
   *
   * @param options those that {@code createIndex} needs
   * @param savings the work that each search would have been spared. One that needs several indexes
   *     gives each an equal share.
   */
  public record Advice(
      NewIndex index, Doc options, NewIndex.WriteCost writeCost, Map<CostlySearch, Long> savings) {
    /** The work that all its searches would have been spared. */
    public long saving() {
      return savings.values().stream().mapToLong(Long::longValue).sum();
    }
  }

  /**
   * What was found for the searches of a collection.
   *
   * @param served the searches that its present indexes serve well, or far better than they did
   * @param curable those that a further index would serve, whether it is advised or not
   */
  public record Findings(
      List<Advice> advice, Set<CostlySearch> served, Set<CostlySearch> curable) {}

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
        return new Findings(List.of(), Set.of(), Set.of());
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
        return new Findings(List.of(), served, Set.of());
      }
      try (ScanContext context = ScanContext.borrowed(view, collection)) {
        context.operation(operation);
        DocumentSample sample = DocumentSample.ofCollection(context);
        Map<WhatIf, Outcome> best = best(open, sample, operation);
        IndexCover cover =
            new IndexCover(
                best,
                (search, indexes) -> attempt(() -> search.sharing(indexes, sample), operation));
        Map<WhatIf, Outcome> chosen =
            cover.choose(searches.stream().mapToLong(CostlySearch::work).sum());
        open.stream().filter(WhatIf::hasImproved).forEach(each -> served.add(each.search()));
        Set<CostlySearch> curable = new HashSet<>();
        best.keySet().forEach(each -> curable.add(each.search()));
        return new Findings(advice(chosen, sample, context), served, curable);
      }
    }
  }

  /** The outcome of each search with the best indexes for it alone, if it has a use for any. */
  private static Map<WhatIf, Outcome> best(
      List<WhatIf> searches, DocumentSample sample, Operation operation) {
    Map<String, Integer> equalities = new HashMap<>();
    searches.forEach(
        search -> search.equalities().forEach(path -> equalities.merge(path, 1, Integer::sum)));
    KeyProposals proposals = new KeyProposals(sample, equalities);
    Map<WhatIf, Outcome> best = new LinkedHashMap<>();
    for (WhatIf search : searches) {
      attempt(() -> search.best(proposals, sample), operation)
          .ifPresent(own -> best.put(search, own));
    }
    useWildcards(best, sample, operation);
    return best;
  }

  /** Replaces many indexes on the fields of one embedded document by a wildcard index. */
  private static void useWildcards(
      Map<WhatIf, Outcome> best, DocumentSample sample, Operation operation) {
    Map<String, Set<String>> replaced = new HashMap<>();
    for (Outcome outcome : best.values()) {
      for (NewIndex own : outcome.indexes()) {
        own.asWildcard()
            .ifPresent(
                wide ->
                    replaced
                        .computeIfAbsent(wide.identity(), unused -> new HashSet<>())
                        .add(own.identity()));
      }
    }
    best.replaceAll(
        (search, own) ->
            own.indexes()
                .getFirst()
                .asWildcard()
                .filter(wide -> own.indexes().size() == 1)
                .filter(wide -> replaced.get(wide.identity()).size() >= MIN_NAMES)
                .flatMap(
                    wide -> attempt(() -> search.with(List.of(wide), List.of(sample)), operation))
                .filter(outcome -> search.saving(outcome) > 0)
                .orElse(own));
  }

  private static List<Advice> advice(
      Map<WhatIf, Outcome> chosen, DocumentSample sample, ScanContext context) {
    Set<String> names = new HashSet<>();
    context.collection().indexes().forEach(index -> names.add(index.name()));
    Map<String, Advice> advice = new LinkedHashMap<>();
    chosen.forEach(
        (search, outcome) -> {
          long share = search.saving(outcome) / outcome.indexes().size();
          for (NewIndex index : outcome.indexes()) {
            advice
                .computeIfAbsent(index.identity(), unused -> advice(index, names, sample, context))
                .savings
                .put(search.search(), share);
          }
        });
    return List.copyOf(advice.values());
  }

  private static Advice advice(
      NewIndex index, Set<String> names, DocumentSample sample, ScanContext lender) {
    try (ScanContext context = lender.lend()) {
      return new Advice(
          index,
          index.options(context.collection(), names),
          index.writeCost(WhatIf.imaginedTable(0), sample, context),
          new LinkedHashMap<>());
    }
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
