// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.follow;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.Retention;
import io.tapdb.engine.link.CollectionLink;
import io.tapdb.engine.link.FailedChange;
import io.tapdb.engine.link.LinkOptions;
import io.tapdb.engine.link.LinkRow;
import io.tapdb.engine.modify.WriteContext;
import io.tapdb.engine.store.Birth;
import io.tapdb.engine.write.PlanBuilder;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Writes the documents of a source, whose target has record ids of its own and other writers.
 *
 * <p>A document of the target counts as this source's if the source has come past its record id
 * before, and its {@link Birth} does not name another writer. Any other document with the same
 * {@code _id} fails the change, unless the source replaces.
 */
final class ByDocumentId implements Placement {
  private static final String TAKEN =
      "E11000 duplicate key error: another source or a user has written this _id";

  private final TargetCollection target;
  private final LinkTarget link;
  private final LinkRow row;
  private final TaskTally tally;

  /** Whether an update may be the first that the target hears of a document. */
  private final boolean updatesMayEnter;

  /** The number of this source in what it inserts; 0 if its ids are tagged, or it is a clone. */
  private final int number;

  private final List<CollectionLink> sources;

  /** The records that the plan has added, by their keys of {@code _id}. */
  private final Map<ByteBuffer, Long> added = new HashMap<>();

  /** The target's document with some {@code _id}; null and 0 if there is none. */
  private record Present(byte[] key, long recordId, Doc document) {}

  ByDocumentId(TargetCollection target, LinkTarget link, LinkRow row, TaskTally tally) {
    this.target = target;
    this.link = link;
    this.row = row;
    this.tally = tally;
    this.sources = LinkOptions.of(target.entry());
    CollectionLink declared =
        sources.stream().filter(each -> each.id().equals(link.id())).findFirst().orElse(null);
    this.number = declared == null || declared.tagsIds() ? 0 : declared.sourceNumber();
    this.updatesMayEnter = declared == null || !declared.filter().isEmpty();
  }

  @Override
  public TargetCollection target() {
    return target;
  }

  @Override
  public void change(OriginChange change, long copiedTo) {
    if (change.op() == OriginChange.Op.DIFF) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE, "a source needs whole documents from its origin");
    }
    Doc document = shaped(change.body(), change.recordId());
    Present present = find(document);
    boolean known = hasPassed(change.recordId());
    tally.arrived(change.recordId());
    boolean onlyUpdates = change.op() == OriginChange.Op.REPLACE && !updatesMayEnter;
    if (known && (present.document() == null ? onlyUpdates : wasSkipped(document))) {
      tally.missed();
    } else {
      write(present, document, known);
    }
  }

  @Override
  public void copy(OriginRange.Copied copied) {
    Doc document = shaped(copied.document(), copied.recordId());
    Present present = find(document);
    boolean known = hasPassed(copied.recordId());
    tally.arrived(copied.recordId());
    if (known && (present.document() == null ? removesDocuments() : wasSkipped(document))) {
      tally.missed();
    } else if (present.document() == null || !present.document().sameBytes(document)) {
      write(present, document, known);
      tally.differed();
      if (present.document() != null) {
        tally.displaced(target.entry(), present.document());
      }
    }
  }

  private boolean hasPassed(long recordId) {
    return recordId <= Math.max(row.counts().lastRecordId(), tally.lastRecordId());
  }

  /** Whether the target's retention may have removed a document, which must not come back. */
  private boolean removesDocuments() {
    return link.declared() && Retention.removesDocuments(target.entry());
  }

  /** Whether the {@code _id} belongs to another writer, as a task that was skipped has shown. */
  private boolean wasSkipped(Doc document) {
    if (link.replace()) {
      return false;
    }
    Value id = document.get("_id");
    for (FailedChange skipped : row.skipped()) {
      if (skipped.reason().startsWith(TAKEN) && skipped.id().sameBytes(id)) {
        return true;
      }
    }
    return false;
  }

  private Doc shaped(Doc document, long recordId) {
    Value id = document.get("_id");
    if (link.tag() != null && !id.isMissing()) {
      id = Value.of(new DocWriter().put("o", link.tag()).put("k", id).put("n", recordId).build());
    }
    Doc shaped = Placement.withId(document, id);
    if (shaped.length() > WriteContext.LIMITS.maxBytes()) {
      throw new TapdbException(
          ErrorCode.BSON_OBJECT_TOO_LARGE,
          "with its tagged _id the document has " + shaped.length() + " bytes, which is too many");
    }
    return shaped;
  }

  private Present find(Doc document) {
    byte[] key = target.idKey(document);
    Long planned = added.get(ByteBuffer.wrap(key));
    long recordId = planned == null ? target.storedWithId(key) : planned;
    return new Present(key, recordId, recordId == 0 ? null : target.find(recordId));
  }

  private void write(Present present, Doc document, boolean known) {
    Doc before = present.document();
    if (before != null && !known && !link.replace()) {
      throw taken(document.get("_id"));
    }
    if (before != null && before.sameBytes(document)) {
      return;
    }
    if (before != null && !link.replace() && isOthers(present.recordId())) {
      throw taken(document.get("_id"));
    }
    if (before != null && before.get("_id").sameBytes(document.get("_id"))) {
      target.update(present.recordId(), before, document, null);
    } else {
      if (before != null) {
        // equal but not the same, like 1 and 1.0, and an update cannot change an _id
        target.delete(present.recordId(), before);
      }
      long recordId = PlanBuilder.FIRST_PROVISIONAL_ID + tally.operations();
      target.insert(recordId, document, Birth.bySource(number));
      added.put(ByteBuffer.wrap(present.key()), recordId);
    }
    tally.wrote(document);
  }

  /**
   * Whether another source has inserted a record or, where a filter may have kept this source's
   * document back, a user. Otherwise the source may have found it there, equal to its own.
   */
  private boolean isOthers(long recordId) {
    if (number == 0 || recordId >= PlanBuilder.FIRST_PROVISIONAL_ID) {
      return false;
    }
    int writer = target.sourceOf(recordId);
    return writer == 0
        ? updatesMayEnter
        : writer != number && sources.stream().anyMatch(each -> each.sourceNumber() == writer);
  }

  private TapdbException taken(Value id) {
    return new TapdbException(
        ErrorCode.DUPLICATE_KEY,
        TAKEN
            + " to "
            + target.entry().namespace()
            + ": { _id: "
            + id
            + " }; give the source ids: \"tag\" to keep both documents or replace: true to keep"
            + " this one, or skip the task");
  }
}
