// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.modify;

import io.tapdb.document.bson.Doc;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.catalog.Retention;
import io.tapdb.engine.store.Ages;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.Snapshot;
import io.tapdb.engine.store.Tables;
import io.tapdb.engine.write.Author;
import io.tapdb.engine.write.PlanBuilder;
import io.tapdb.engine.write.WriteTask;
import java.util.UUID;

/**
 * Deletes the next documents of a collection that are past their age. Documents expire in the order
 * of their record ids, so it stops at the first one that is young enough.
 *
 * @param from the record id to begin with; those before are known to be gone
 */
public record ExpireByAge(UUID collection, long from, long nowMillis)
    implements WriteTask<ExpireByAge.Outcome> {
  private static final int CHUNK = 500;

  /**
   * How far it came.
   *
   * @param next where to go on
   * @param oldest the second in which the next document was inserted; 0 if that is not known
   * @param more whether more documents may be past their age already
   */
  public record Outcome(int removed, long next, long oldest, boolean more) {}

  /** Whether a document is past its age, wherever in that second it was inserted. */
  public static boolean isDue(long insertSecond, long maxAge, long nowMillis) {
    return insertSecond + maxAge < Math.floorDiv(nowMillis, 1000);
  }

  @Override
  public Planned<Outcome> plan(ReadView view) {
    PlanBuilder plan = new PlanBuilder(view, Author.RETENTION);
    CollectionEntry found = view.catalog().find(collection);
    Outcome outcome =
        found == null || Retention.maxAge(found) < 0 || Retention.isExpiryOff(found)
            ? new Outcome(0, from, 0, false)
            : expire(found, view.snapshot(), plan);
    return new Planned<>(plan.build(), outcome);
  }

  private Outcome expire(CollectionEntry found, Snapshot snapshot, PlanBuilder plan) {
    long maxAge = Retention.maxAge(found);
    KeyRange rest = new KeyRange(Tables.recordKey(from), null);
    int removed = 0;
    long next = from;
    try (EntryCursor records = snapshot.scan(found.recordTable(), rest, false);
        Ages ages = Ages.of(snapshot, found.recordTable())) {
      while (records.next()) {
        long recordId = Tables.recordId(records.key());
        long insertSecond = ages.secondOf(recordId);
        boolean due = isDue(insertSecond, maxAge, nowMillis);
        if (!due || removed == CHUNK || plan.endsPart()) {
          return new Outcome(removed, recordId, insertSecond, due);
        }
        plan.delete(found, recordId, new Doc(records.value()));
        removed++;
        next = recordId + 1;
      }
    }
    return new Outcome(removed, next, 0, false);
  }
}
