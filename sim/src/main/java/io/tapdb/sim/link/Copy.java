// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.link;

import static io.tapdb.sim.invariant.RecordHistory.same;

import io.tapdb.document.bson.Doc;
import io.tapdb.engine.link.LinkRow;
import io.tapdb.sim.invariant.RecordHistory;
import io.tapdb.sim.invariant.RecordHistory.Records;
import io.tapdb.sim.invariant.RecordHistory.Versions;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * What a member has of one origin in one collection, and the rules for each kind of link.
 *
 * @param origin the history of the origin's collection
 * @param row the link's row in the same state
 * @param shown the documents, by the record ids that they have at the origin
 * @param earlier the record ids that the member had at the last look
 */
record Copy(Records origin, LinkRow row, NavigableMap<Long, Doc> shown, Set<Long> earlier) {
  /** Decides whether a document, or null for none, may stand for a record. */
  private interface Rule {
    boolean allows(long recordId, Versions versions, Doc document);
  }

  private long state() {
    return row.position().at().timestamp();
  }

  /** A replica has exactly the origin's documents. */
  Optional<String> asReplica() {
    return check((id, versions, document) -> same(versions.at(state()), document));
  }

  /** A mirror also keeps what the origin's retention has removed, if that came in time. */
  Optional<String> asMirror() {
    return check(
        (id, versions, document) ->
            versions.hasExpired(state())
                ? isKept(id, versions, document)
                : same(versions.at(state()), document));
  }

  /** With a filter, a document may be ahead of the position if the origin's old state was gone. */
  Optional<String> asFiltered(Predicate<Doc> filter) {
    return check(
        (id, versions, document) ->
            versions.anyFrom(
                state(),
                version ->
                    same(version != null && filter.test(version) ? version : null, document)));
  }

  /** A source may be ahead in the same way, and keeps what the origin has deleted. */
  Optional<String> asSource() {
    return check(
        (id, versions, document) ->
            versions.at(RecordHistory.NOW) == null
                ? isKept(id, versions, document)
                : versions.anyFrom(state(), version -> same(version, document)));
  }

  private boolean isKept(long id, Versions versions, Doc document) {
    return document == null ? !earlier.contains(id) : versions.wasEver(document);
  }

  private Optional<String> check(Rule rule) {
    long copied = row.position().copiedTo();
    for (long id : shown.keySet()) {
      if (!origin.all().containsKey(id) || (id > copied && !row.comparing())) {
        return Optional.of("record " + id + " cannot have come: " + shown.get(id));
      }
    }
    for (Map.Entry<Long, Versions> each : origin.all().headMap(copied, true).entrySet()) {
      long id = each.getKey();
      if (!rule.allows(id, each.getValue(), shown.get(id))) {
        return Optional.of(
            "record "
                + id
                + " is "
                + shown.get(id)
                + ", at the origin "
                + each.getValue().at(state()));
      }
    }
    return Optional.empty();
  }
}
