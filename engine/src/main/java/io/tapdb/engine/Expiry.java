// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine;

import io.tapdb.document.Namespace;
import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.catalog.Catalog;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.catalog.Retention;
import io.tapdb.engine.catalog.Trait;
import io.tapdb.engine.modify.ExpireBlocks;
import io.tapdb.engine.modify.ExpireByAge;
import io.tapdb.engine.modify.TtlCheck;
import io.tapdb.engine.query.Queries;
import io.tapdb.engine.store.AgeSweep;
import io.tapdb.engine.store.Ages;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.Snapshot;
import io.tapdb.engine.store.Tables;
import io.tapdb.engine.write.StoppableTask;
import io.tapdb.engine.write.WriteListener;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/** Expiry by age, and what all kinds of expiry have in common. Thread-safe. */
public final class Expiry {
  /** A collection whose documents expire so many seconds after their insert. */
  public record Aging(Namespace namespace, UUID uuid, long maxAge) {}

  /** The collections that age in one version of a catalog. */
  private record Known(Catalog catalog, List<Aging> aging) {}

  private final DataSet replicated;
  private final DataSet local;
  private final Queries queries;
  private final Map<DataSet, AgeSweep> sweeps;
  private final Map<DataSet, Known> known = new HashMap<>();

  Expiry(DataSet replicated, DataSet local, Queries queries) {
    this.replicated = replicated;
    this.local = local;
    this.queries = queries;
    this.sweeps =
        Map.of(replicated, new AgeSweep(replicated.store()), local, new AgeSweep(local.store()));
  }

  /** The local or the replicated collections that expire by age and whose expiry is on. */
  public synchronized List<Aging> aging(boolean ofLocal) {
    DataSet set = ofLocal ? local : replicated;
    Catalog catalog = set.catalogs().newest();
    Known last = known.get(set);
    if (last == null || last.catalog() != catalog) {
      List<Aging> aging =
          catalog.having(Trait.EXPIRING).stream()
              .filter(each -> Retention.maxAge(each) >= 0 && isOn(each))
              .filter(each -> catalog.expiresIn(each.namespace().database()))
              .map(each -> new Aging(each.namespace(), each.uuid(), Retention.maxAge(each)))
              .toList();
      last = new Known(catalog, aging);
      known.put(set, last);
    }
    return last.aging();
  }

  /** A collection that is still being filled under a temporary name is left alone. */
  private static boolean isOn(CollectionEntry collection) {
    return !Retention.isExpiryOff(collection) && !collection.namespace().isReserved();
  }

  /** Deletes some documents that are past their age, from that record id on. */
  public void expire(
      Aging collection, long from, long nowMillis, WriteListener<ExpireByAge.Outcome> listener) {
    ExpireByAge task = new ExpireByAge(collection.uuid(), from, nowMillis);
    (collection.namespace().isLocal() ? local : replicated)
        .lane()
        .submit(new StoppableTask<>(task, new OwnOperation()), false, listener);
  }

  /** Deletes some expired blocks of a replicated time series collection. */
  public void expire(ExpireBlocks task, WriteListener<ExpireBlocks.Outcome> listener) {
    replicated.lane().submit(new StoppableTask<>(task, new OwnOperation()), false, listener);
  }

  /** Looks at some age marks, and has those removed that have no documents left. */
  public synchronized void sweepMarks() {
    for (DataSet set : List.of(replicated, local)) {
      try (ReadView view = set.readView()) {
        int[] tables =
            view.catalog().all().stream().mapToInt(CollectionEntry::recordTable).sorted().toArray();
        sweeps.get(set).step(view.snapshot(), table -> Arrays.binarySearch(tables, table) >= 0);
      }
    }
  }

  /** The collections that have any kind of expiry, whether it is on or off. */
  public List<Namespace> collections() {
    return Stream.of(replicated, local)
        .flatMap(set -> set.catalogs().newest().having(Trait.EXPIRING).stream())
        .filter(each -> !each.namespace().isReserved())
        .map(CollectionEntry::namespace)
        .toList();
  }

  /**
   * How many documents of a database expiry would delete at that time, whether it is on or off.
   *
   * @param database null for all
   */
  public long countExpired(String database, long nowMillis, Operation operation) {
    return collections().stream()
        .filter(each -> database == null || each.database().equals(database))
        .mapToLong(each -> countExpiredIn(each, nowMillis, operation))
        .sum();
  }

  /**
   * How many documents expiry does delete at that time, in the collections where it is on. A block
   * of writes only puts that off.
   */
  public long countDue(long nowMillis, Operation operation) {
    Catalog catalog = replicated.catalogs().newest();
    return Stream.of(replicated, local)
        .flatMap(set -> set.catalogs().newest().having(Trait.EXPIRING).stream())
        .filter(Expiry::isOn)
        .filter(each -> !catalog.cluster().isReadOnly(each.namespace().database()))
        .mapToLong(each -> countExpiredIn(each.namespace(), nowMillis, operation))
        .sum();
  }

  /** Like {@link #countExpired} for one collection; 0 if it does not exist. */
  public long countExpiredIn(Namespace namespace, long nowMillis, Operation operation) {
    try (ReadView view = (namespace.isLocal() ? local : replicated).readView()) {
      CollectionEntry collection = view.catalog().find(namespace);
      return collection == null ? 0 : count(collection, view.snapshot(), nowMillis, operation);
    }
  }

  /** One scan for all rules, so that a document that several of them match counts once. */
  private long count(CollectionEntry collection, Snapshot snapshot, long now, Operation operation) {
    TtlCheck ttl = new TtlCheck(collection, now, queries, operation);
    long maxAge = Retention.maxAge(collection);
    boolean old = maxAge >= 0;
    long expired = 0;
    try (EntryCursor records = snapshot.scan(collection.recordTable(), KeyRange.ALL, false);
        Ages ages = Ages.of(snapshot, collection.recordTable())) {
      while ((old || ttl.hasRules()) && records.next()) {
        operation.checkForInterrupt();
        old = old && ExpireByAge.isDue(ages.secondOf(Tables.recordId(records.key())), maxAge, now);
        if (old || ttl.isExpired(new Doc(records.value()))) {
          expired++;
        }
      }
    }
    return expired;
  }
}
