// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.link;

import io.tapdb.document.Uuids;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.oplog.OpTime;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * All that is stored about a link, or about another reader that keeps its position in the set.
 *
 * @param id the link
 * @param origin the collection that it follows or, for a link of many, copies; null if unknown
 * @param position how far it has come
 * @param floor documents of the origin up to this record id are not carried
 * @param found for a source: the last record id of its target when it began with that origin
 * @param comparing whether the current or latest copy runs over documents that came before
 * @param task the number of the last finished task
 * @param state whether it may write
 * @param counts what it has done
 * @param skipped the latest changes that were skipped, oldest first
 * @param notes belong to the code that runs the link
 */
public record LinkRow(
    LinkId id,
    UUID origin,
    LinkPosition position,
    long floor,
    long found,
    boolean comparing,
    long task,
    LinkState state,
    LinkCounts counts,
    List<FailedChange> skipped,
    Doc notes) {
  /** How many skipped changes a row keeps. */
  public static final int MAX_SKIPPED = 100;

  /** The row of a link that has not written anything yet. */
  public static LinkRow fresh(LinkId id) {
    return new LinkRow(
        id,
        null,
        LinkPosition.START,
        0,
        0,
        false,
        0,
        LinkState.ENABLED,
        LinkCounts.NONE,
        List.of(),
        Doc.EMPTY);
  }

  /** With another origin and floor, at the same position. */
  public LinkRow withOrigin(UUID collection, long after) {
    return new LinkRow(
        id, collection, position, after, found, comparing, task, state, counts, skipped, notes);
  }

  public LinkRow withFound(long last) {
    return new LinkRow(
        id, origin, position, floor, last, comparing, task, state, counts, skipped, notes);
  }

  public LinkRow withPosition(LinkPosition other) {
    return new LinkRow(
        id, origin, other, floor, found, comparing, task, state, counts, skipped, notes);
  }

  public LinkRow withState(LinkState other) {
    return new LinkRow(
        id, origin, position, floor, found, comparing, task, other, counts, skipped, notes);
  }

  public LinkRow withNotes(Doc other) {
    return new LinkRow(
        id, origin, position, floor, found, comparing, task, state, counts, skipped, other);
  }

  /** After one more task, which did that much. */
  public LinkRow afterTask(LinkCounts done) {
    return new LinkRow(
        id,
        origin,
        position,
        floor,
        found,
        comparing,
        task + 1,
        state,
        counts.plus(done),
        skipped,
        notes);
  }

  /** With more skipped changes; the oldest give way beyond {@link #MAX_SKIPPED}. */
  public LinkRow withSkipped(List<FailedChange> more) {
    List<FailedChange> all = new ArrayList<>(skipped);
    all.addAll(more);
    List<FailedChange> kept =
        List.copyOf(all.subList(Math.max(0, all.size() - MAX_SKIPPED), all.size()));
    return new LinkRow(
        id, origin, position, floor, found, comparing, task, state, counts, kept, notes);
  }

  /** At the beginning of a comparison with the same origin, as of any of its entries. */
  public LinkRow comparingAgain() {
    return comparingWith(origin, floor, counts.lastRecordId());
  }

  /**
   * At the beginning of a comparison with the origin, or with a copy that has replaced it.
   *
   * @param after the floor in that collection
   * @param passed its documents up to this record id have come before
   */
  public LinkRow comparingWith(UUID collection, long after, long passed) {
    return new LinkRow(
        id,
        collection,
        LinkPosition.START,
        after,
        found,
        true,
        task,
        state,
        counts.restarted(passed),
        skipped,
        notes);
  }

  /** At the beginning of a copy of all of another collection, which has replaced the origin. */
  public LinkRow following(UUID collection) {
    return new LinkRow(
        id,
        collection,
        LinkPosition.START,
        0,
        0,
        false,
        task,
        state,
        counts.restarted(0),
        skipped,
        notes);
  }

  /** The row as it is stored, and as {@code config.links} shows it. */
  public Doc encode() {
    DocWriter row =
        new DocWriter(384)
            .put("_id", id.name())
            .put("origin", origin == null ? Value.NULL : CollectionEntry.valueOf(origin))
            .putTimestamp("ts", position.at().timestamp())
            .put("t", position.at().term())
            .put("copiedTo", position.isCopying() ? Value.of(position.copiedTo()) : Value.NULL)
            .put("floor", floor)
            .put("found", found)
            .put("comparing", comparing)
            .put("task", task)
            .put("state", state.name())
            .put("counts", counts.encode())
            .openArray("skipped");
    skipped.forEach(change -> row.add(change.encode()));
    return row.close().put("notes", notes).build();
  }

  static LinkRow decode(Doc row, boolean local) {
    List<FailedChange> skipped =
        row.get("skipped").doc().values(each -> FailedChange.decode(each.doc()));
    Value origin = row.get("origin");
    Value copiedTo = row.get("copiedTo");
    return new LinkRow(
        new LinkId(row.get("_id").string(), local),
        origin.isNullish() ? null : Uuids.of(origin),
        new LinkPosition(
            new OpTime(row.get("ts").int64(), row.get("t").int64()),
            copiedTo.isNullish() ? LinkPosition.ALL : copiedTo.int64()),
        row.get("floor").int64(),
        row.get("found").int64(),
        row.get("comparing").bool(),
        row.get("task").int64(),
        LinkState.valueOf(row.get("state").string()),
        LinkCounts.decode(row.get("counts").doc()),
        List.copyOf(skipped),
        row.get("notes").doc());
  }
}
