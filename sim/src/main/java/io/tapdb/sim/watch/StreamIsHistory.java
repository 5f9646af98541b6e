// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.watch;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;

/**
 * Compares what streams show with the committed log: between two places, wherever they were given
 * out, a stream shows each committed change in its scope once, in order, and nothing else.
 *
 * <p>A place is the text of a resume token, and places compare as texts; see {@link Places}. A
 * method named {@code problem...} returns the end of a sentence about the stream, or null if all is
 * well.
 */
final class StreamIsHistory {
  private final ChangeHistory history;
  private final List<String> problems = new ArrayList<>();

  StreamIsHistory(ChangeHistory history) {
    this.history = history;
  }

  /**
   * One reply.
   *
   * @param who describes the stream
   * @param from the place that the client had before
   * @param openedAt changes up to this place may be missing, since they happened before the stream
   *     was opened; null for a stream that was resumed
   * @param to the place that came with the reply
   * @param imagesFrom the timestamp from which on the member must have images
   */
  record Batch(
      String who,
      Scope scope,
      String from,
      String openedAt,
      List<Doc> events,
      String to,
      long imagesFrom) {}

  /** The violations found so far. */
  List<String> problems() {
    return problems;
  }

  /** Checks a reply. */
  void shown(Batch batch) {
    String problem = problemInBatch(batch);
    if (problem != null) {
      problems.add(batch.who() + " of " + batch.scope() + " after " + batch.from() + problem);
    }
  }

  private String problemInBatch(Batch batch) {
    String last = batch.events().isEmpty() ? batch.from() : token(batch.events().getLast());
    String end = last.compareTo(batch.to()) > 0 ? last : batch.to();
    Deque<Map.Entry<String, CommittedChange>> expected =
        new ArrayDeque<>(history.between(batch.scope(), begin(batch), end));
    String previous = batch.from();
    for (Doc event : batch.events()) {
      String problem = problemInOrder(event, previous, expected, batch.imagesFrom());
      if (problem != null) {
        return problem;
      }
      previous = token(event);
    }
    if (batch.to().compareTo(previous) < 0) {
      return " goes back to " + batch.to() + " from " + previous;
    }
    if (!expected.isEmpty()) {
      return " has missed " + expected.getFirst().getValue() + " before its place " + batch.to();
    }
    boolean ahead = Long.compareUnsigned(Places.timestamp(batch.to()), history.last()) > 0;
    return ahead && !batch.to().equals(batch.from())
        ? " has reached " + batch.to() + ", which is not committed"
        : null;
  }

  /** The place after which a stream has to show everything. */
  private static String begin(Batch batch) {
    if (batch.openedAt() == null || batch.from().compareTo(batch.openedAt()) >= 0) {
      return batch.from();
    }
    // older changes may be shown too, but then without a gap
    String first = batch.events().isEmpty() ? null : token(batch.events().getFirst());
    boolean showsOlder = first != null && first.compareTo(batch.openedAt()) <= 0;
    return showsOlder ? Places.before(first) : batch.openedAt();
  }

  /** Checks that an event is the next expected one, which it removes. */
  private String problemInOrder(
      Doc event,
      String previous,
      Deque<Map.Entry<String, CommittedChange>> expected,
      long imagesFrom) {
    String token = token(event);
    if (token.compareTo(previous) <= 0) {
      return " is shown " + describe(event) + " again, after " + previous;
    }
    if (Long.compareUnsigned(Places.timestamp(token), history.last()) > 0) {
      return " is shown " + describe(event) + " before it is committed";
    }
    Map.Entry<String, CommittedChange> next = expected.poll();
    if (next == null || next.getKey().compareTo(token) > 0) {
      return " is shown " + describe(event) + ", which is not in the committed log";
    }
    if (next.getKey().compareTo(token) < 0) {
      return " has missed " + next.getValue() + ", and is shown " + describe(event);
    }
    boolean end = Places.isEnd(token);
    String type = end ? "invalidate" : next.getValue().type();
    if (!type.equals(event.get("operationType").string())) {
      return " is shown " + describe(event) + " instead of " + type;
    }
    return end ? null : problemInContent(event, next.getValue(), imagesFrom);
  }

  /** Compares the namespace, key and images of an event with those of its change. */
  private static String problemInContent(Doc event, CommittedChange change, long imagesFrom) {
    Doc name = event.get("ns").doc();
    String namespace =
        name.get("db").string() + "." + (name.has("coll") ? name.get("coll").string() : "");
    Value key = event.get("documentKey");
    String id = key.isDocument() ? key.doc().get("_id").toString() : "";
    if (!namespace.equals(change.namespace()) || !id.equals(change.id())) {
      return " is shown " + describe(event) + " instead of " + change;
    }
    boolean mayBeGone = Long.compareUnsigned(Places.timestamp(change.token()), imagesFrom) < 0;
    Value before = event.get("fullDocumentBeforeChange");
    if (!isImage(before, change.before(), mayBeGone)) {
      return " is shown " + before + " before " + change + " instead of " + change.before();
    }
    Value after = event.get("fullDocument");
    boolean known = change.after() != null;
    return known && !isImage(after, change.after(), mayBeGone)
        ? " is shown " + after + " after " + change + " instead of " + change.after()
        : null;
  }

  private static boolean isImage(Value shown, Doc expected, boolean mayBeGone) {
    return shown.isDocument()
        ? expected != null && shown.doc().sameBytes(expected)
        : expected == null || mayBeGone;
  }

  /**
   * Checks the reply that a place is no longer in the log. It is wrong if the log has that place,
   * or if the member can know that the collection has not changed since.
   *
   * @param first the timestamp of the first entry that the member has
   * @param hasOnlyCommitted whether the member has no entries but committed ones
   */
  void lost(String who, Scope scope, String from, long first, boolean hasOnlyCommitted) {
    long place = Places.timestamp(from);
    if (Long.compareUnsigned(first, place) <= 0) {
      problems.add(who + " of " + scope + " has lost " + from + ", and the log begins at " + first);
    } else if (hasOnlyCommitted
        && scope.collection() != null
        && history.between(scope, from, Places.behind(place)).isEmpty()
        && history.isUnchangedSince(scope.namespace(), place)) {
      problems.add(who + " of " + scope + " has lost " + from + ", and nothing happened since");
    }
  }

  static String token(Doc event) {
    return Places.of(event.get("_id").doc());
  }

  private static String describe(Doc event) {
    return event.get("operationType").string()
        + " "
        + event.get("ns")
        + " "
        + event.get("documentKey")
        + " at "
        + token(event);
  }
}
