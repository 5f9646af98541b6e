// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.dump;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.link.LinkOptions;
import java.util.Set;

/**
 * One operation of an oplog.
 *
 * @param kind {@code i}, {@code u} or {@code d} for a document, or else the name of a command
 * @param stream the collection that it names; that has no name if it is about a database
 * @param body the field {@code o}
 * @param id of the document
 */
record Change(String kind, Namespace stream, Doc body, Value id) {
  private static final Set<String> WRITES = Set.of("i", "u", "d");

  static Change of(Doc entry) {
    if (!entry.get("op").isString()
        || !entry.get("ns").isString()
        || !entry.get("o").isDocument()) {
      throw new TapdbException(
          ErrorCode.FAILED_TO_PARSE, "the oplog is damaged: an entry lacks 'op', 'ns' or 'o'");
    }
    String op = entry.get("op").string();
    Namespace stream = split(entry.get("ns").string());
    Doc body = entry.get("o").doc();
    if (!op.equals("c") || body.isEmpty()) {
      Doc key = op.equals("u") && entry.get("o2").isDocument() ? entry.get("o2").doc() : body;
      return new Change(op, stream, body, key.get("_id"));
    }
    Value own =
        entry.get("o2").isDocument() ? entry.get("o2").doc().get("ownOptions") : Value.MISSING;
    if (own.isDocument()) {
      // TapDB logs apart what MongoDB would refuse
      body = new DocWriter().copyAll(body).copyAll(LinkOptions.without(own.doc())).build();
    }
    Value first = body.get(body.firstName());
    String name = first.isString() ? first.string() : "";
    return new Change(
        body.firstName(),
        body.has("renameCollection") ? split(name) : new Namespace(stream.database(), name),
        body,
        Value.MISSING);
  }

  /** Unchecked, since MongoDB allows more names. */
  static Namespace split(String full) {
    String[] parts = full.split("\\.", 2);
    return new Namespace(parts[0], parts.length == 1 ? "" : parts[1]);
  }

  boolean isWrite() {
    return WRITES.contains(kind);
  }

  /** The collection or view that changes, as users know it. */
  Namespace subject() {
    return stream.isViewList() && id.isString() ? split(id.string()) : stream.withoutBuckets();
  }

  String whyLost() {
    return body + " ran during the dump, and cannot be replayed";
  }

  /** A write as {@code applyOps} takes it. */
  Doc on(Namespace collection) {
    DocWriter entry = new DocWriter().put("op", kind).put("ns", collection.toString());
    if (kind.equals("d")) {
      // a shard also logs the shard key
      return entry.open("o").put("_id", id).close().build();
    }
    entry.put("o", body);
    return (kind.equals("u") ? entry.open("o2").put("_id", id).close() : entry).build();
  }
}
