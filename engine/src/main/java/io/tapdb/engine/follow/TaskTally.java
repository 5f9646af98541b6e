// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.follow;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.link.LinkCounts;
import java.util.ArrayList;
import java.util.List;

/** Counts what one task does, and names it. */
final class TaskTally {
  private final List<FollowHooks.Displaced> displaced = new ArrayList<>();
  private String type;
  private Namespace namespace;
  private int operations;
  private long documents;
  private long bytes;
  private long missed;
  private long differed;
  private long lastRecordId;

  /** Notes a change or a copied document that the task takes, whatever it writes for it. */
  void took(String kind, Namespace where) {
    type = type == null || type.equals(kind) ? kind : "MIXED";
    namespace = namespace == null ? where : namespace;
    operations++;
  }

  /** Notes a write; the document is null for a delete. */
  void wrote(Doc document) {
    documents++;
    bytes += document == null ? 0 : document.length();
  }

  void arrived(long recordId) {
    lastRecordId = Math.max(lastRecordId, recordId);
  }

  void missed() {
    missed++;
  }

  void differed() {
    differed++;
  }

  void displaced(CollectionEntry collection, Doc document) {
    displaced.add(new FollowHooks.Displaced(collection.namespace(), collection.uuid(), document));
  }

  List<FollowHooks.Displaced> displaced() {
    return displaced;
  }

  String type() {
    return type;
  }

  Namespace namespace() {
    return namespace;
  }

  int operations() {
    return operations;
  }

  long lastRecordId() {
    return lastRecordId;
  }

  LinkCounts counts(boolean comparing, long nowMillis) {
    return new LinkCounts(
        documents, bytes, missed, comparing ? differed : 0, lastRecordId, nowMillis);
  }
}
