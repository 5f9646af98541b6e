// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.planner;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.plan.IndexBounds;
import io.tapdb.engine.plan.IndexScan;
import io.tapdb.engine.plan.Row;
import io.tapdb.engine.plan.ScanContext;
import io.tapdb.engine.plan.Stage;
import java.util.Collections;
import java.util.Objects;
import java.util.UUID;

/**
 * Knows whether the first fields of an index have so few values that a scan can seek in each. They
 * are counted at the first query that asks, and again when the collection has doubled or halved.
 * Thread-safe.
 */
public final class LeadingValues {
  private static final int DOCUMENTS_PER_VALUE = 32;
  private static final int MAX_VALUES = 1000;
  private static final int MAX_ENTRIES = 10_000;

  private record Key(UUID collection, int table, int fields) {}

  private record Count(boolean isFew, long records) {}

  private final Cache<Key, Count> counts =
      Caffeine.newBuilder().maximumSize(MAX_ENTRIES).executor(Runnable::run).build();

  /** The answer for the fields before the first that has bounds. */
  boolean areFew(IndexChoice choice, ScanContext context) {
    int open = (int) choice.bounds().fields().stream().takeWhile(Objects::isNull).count();
    Key key = new Key(context.collection().uuid(), choice.index().table(), open);
    long records = context.records();
    Count known = counts.getIfPresent(key);
    if (known == null || records >= 2 * known.records || 2 * records <= known.records) {
      long max = Math.min(MAX_VALUES, records / DOCUMENTS_PER_VALUE);
      known = new Count(hasAtMost(max, choice.index(), open, context.lend()), records);
      counts.put(key, known);
    }
    return known.isFew;
  }

  /** Has the indexes of a collection counted again. */
  public void forget(CollectionEntry collection) {
    counts.asMap().keySet().removeIf(key -> key.collection.equals(collection.uuid()));
  }

  /** Jumps from value to value. */
  private static boolean hasAtMost(long max, IndexEntry index, int fields, ScanContext context) {
    IndexBounds all = new IndexBounds(index, Collections.nCopies(index.fields().size(), null));
    IndexScan jumps =
        new IndexScan(index, all).distinct(new IndexScan.Distinct(fields, false, true));
    // the keys of a document with an array may lie in many values, and are returned once
    context.after(
        2 * max,
        () -> {
          throw new OutOfWork();
        });
    try (Stage stage = jumps.open(context)) {
      Row row = new Row();
      boolean more = true;
      while (more && stage.stats().advanced <= max) {
        more = stage.next(row);
      }
      return !more;
    } catch (OutOfWork tooMany) {
      return false;
    } finally {
      context.operation().tried(context.examined());
    }
  }
}
