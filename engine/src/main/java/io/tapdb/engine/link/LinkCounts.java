// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.link;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;

/**
 * What a link has done.
 *
 * @param documents inserts, updates and deletes that it has written
 * @param bytes the size of the documents that it has inserted or updated
 * @param missed changes of documents that the target no longer has, or has skipped
 * @param differed documents that the latest comparison has added, replaced or removed
 * @param lastRecordId the largest record id of the origin that has arrived
 * @param lastMillis when it last wrote a document; 0 for never
 */
public record LinkCounts(
    long documents, long bytes, long missed, long differed, long lastRecordId, long lastMillis) {
  public static final LinkCounts NONE = new LinkCounts(0, 0, 0, 0, 0, 0);

  /** These counts with those of a later task. */
  public LinkCounts plus(LinkCounts task) {
    return new LinkCounts(
        documents + task.documents,
        bytes + task.bytes,
        missed + task.missed,
        differed + task.differed,
        Math.max(lastRecordId, task.lastRecordId),
        task.documents > 0 ? task.lastMillis : lastMillis);
  }

  /** The counts at the beginning of a copy or comparison, when records up to that id have come. */
  LinkCounts restarted(long passed) {
    return new LinkCounts(documents, bytes, missed, 0, passed, lastMillis);
  }

  Doc encode() {
    return new DocWriter()
        .put("documents", documents)
        .put("bytes", bytes)
        .put("missed", missed)
        .put("differed", differed)
        .put("lastRecordId", lastRecordId)
        .putDate("lastWrite", lastMillis)
        .build();
  }

  static LinkCounts decode(Doc counts) {
    return new LinkCounts(
        counts.get("documents").int64(),
        counts.get("bytes").int64(),
        counts.get("missed").int64(),
        counts.get("differed").int64(),
        counts.get("lastRecordId").int64(),
        counts.get("lastWrite").int64());
  }
}
