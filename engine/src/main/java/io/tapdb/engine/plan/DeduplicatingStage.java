// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.plan;

import io.tapdb.document.filter.Filter;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Returns each document at most once from a scan that spans several snapshots. An update can move a
 * document's key ahead of the scan, as in the Halloween problem, so the stage remembers the record
 * ids that it has seen.
 *
 * <p>An update can also move a key behind the scan. If any key moved, an optional second pass reads
 * the keys in a single snapshot, and returns the missed documents at the end.
 *
 * @param filter the query's whole filter, to recheck missed documents; null for no second pass
 * @param stays whether the scan replaces a sort. It then pins its snapshot like {@link
 *     SnapshotPinningStage} while it can, and omits later inserts, so that a client's loop that
 *     inserts terminates
 */
public record DeduplicatingStage(PlanNode input, Filter filter, boolean stays) implements PlanNode {
  /** This many ids are kept in a plain array; most queries end before they need a set. */
  private static final int MAX_LISTED = 128;

  @Override
  public String stage() {
    return "EACH_ONCE";
  }

  @Override
  public List<PlanNode> inputs() {
    return List.of(input);
  }

  @Override
  public boolean passesRowsOn() {
    return true;
  }

  @Override
  public Stage open(ScanContext context) {
    return new Running(context);
  }

  /** The leaf scans of a plan. */
  private static Stream<PlanNode> scansOf(PlanNode step) {
    return step.inputs().isEmpty()
        ? Stream.of(step)
        : step.inputs().stream().map(PlanNode::running).flatMap(DeduplicatingStage::scansOf);
  }

  private final class Running extends Stage {
    private final ScanContext context;
    private final MoveWatch watch;
    private final int firstSnapshot;

    /** Later records were inserted while it ran, and need not be returned. */
    private final long lastRecordId;

    private long[] listed = new long[16];
    private int listedCount;

    /** The record ids seen so far; null while {@link #listed} holds them. */
    private RecordIdSet met;

    /** The first key after the last snapshot change with moves. Only earlier keys can be missed. */
    private byte[] resumedAt;

    private int crossed;

    /** The ids that the second pass has found; null before it. */
    private LongSupplier missed;

    Running(ScanContext context) {
      super(DeduplicatingStage.this, List.of(input.open(context)));
      this.context = context;
      this.watch = new MoveWatch(input, input(), context, stays);
      this.firstSnapshot = context.number();
      this.lastRecordId = context.lastRecordId();
      context.watch(watch);
    }

    @Override
    protected boolean advance(Row row) {
      while (missed == null && input().next(row)) {
        if (stays && row.recordId > lastRecordId) {
          continue;
        }
        if (isNew(row)) {
          return true;
        }
        stats.duplicatesDropped++;
      }
      if (missed == null && filter != null && watch.crossed() > 0) {
        missed = secondPass().ascending();
      }
      return missed != null && nextMissed(row);
    }

    private boolean isNew(Row row) {
      // a merge that has turned to a sort has read all of its rows at once
      if (row.recordId == 0) {
        return true;
      }
      if (met == null && listedCount < MAX_LISTED && context.number() == firstSnapshot) {
        listed = listedCount < listed.length ? listed : Arrays.copyOf(listed, MAX_LISTED);
        listed[listedCount++] = row.recordId;
        return true;
      }
      if (crossed != watch.crossed()) {
        crossed = watch.crossed();
        resumedAt = row.key;
      }
      return met().add(row.recordId);
    }

    private RecordIdSet met() {
      if (met == null) {
        met = new RecordIdSet(memory(context));
        Arrays.stream(listed, 0, listedCount).forEach(met::add);
        listed = null;
      }
      return met;
    }

    private RecordIdSet secondPass() {
      List<PlanNode> scans = scansOf(input).toList();
      RecordIdSet found = new RecordIdSet(memory(context));
      Row key = new Row();
      // a lent context keeps its snapshot, and what it reads does not count against the plan
      try (ScanContext lent = context.lend()) {
        byte[] end = scans.size() == 1 && crossed == watch.crossed() ? resumedAt : null;
        for (PlanNode scan : scans) {
          try (Stage keys = scan.open(lent)) {
            while (keys.next(key) && (end == null || !Arrays.equals(end, key.key))) {
              if (key.recordId <= lastRecordId && !met().contains(key.recordId)) {
                found.add(key.recordId);
              }
            }
            stats.keysExamined += keys.keysExamined();
            stats.docsExamined += keys.docsExamined();
          }
        }
      }
      return found;
    }

    private boolean nextMissed(Row row) {
      for (long next = missed.getAsLong(); next != 0; next = missed.getAsLong()) {
        context.tick();
        stats.docsExamined++;
        row.clear();
        row.index = null;
        row.recordId = next;
        row.document = context.document(next);
        if (row.document != null && filter.matches(row.document)) {
          return true;
        }
      }
      return false;
    }
  }
}
