// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static io.tapdb.sim.scenario.Pending.show;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import java.util.ArrayList;
import java.util.List;

/** Reads a change stream of a member, and keeps the place that it has reached. */
final class StreamClient {
  private final TestMember member;
  private final String database;
  private final String collection;
  private long id;
  private Doc place;
  private List<Doc> first;

  private StreamClient(TestMember member, String database, String collection) {
    this.member = member;
    this.database = database;
    this.collection = collection;
  }

  /** Opens a stream of the collection {@code test.c}. */
  static StreamClient open(TestMember member, String options) {
    return open(member, "test", "'c'", options, "");
  }

  /**
   * Opens a stream.
   *
   * @param target what {@code aggregate} names
   * @param stages further stages, each after a comma
   */
  static StreamClient open(
      TestMember member, String database, String target, String options, String stages) {
    StreamClient client =
        new StreamClient(
            member,
            database,
            target.startsWith("'") ? target.substring(1, target.length() - 1) : "$cmd.aggregate");
    Doc reply =
        member.ok(
            database,
            "{aggregate: "
                + target
                + ", pipeline: [{$changeStream: {"
                + options
                + "}}"
                + stages
                + "], cursor: {}, $readPreference: {mode: 'nearest'}}");
    client.first = client.take(reply);
    return client;
  }

  private List<Doc> take(Doc reply) {
    Doc cursor = reply.get("cursor").doc();
    id = cursor.get("id").int64();
    place = cursor.get("postBatchResumeToken").doc();
    List<Doc> events = new ArrayList<>();
    FieldCursor each =
        cursor.get(cursor.has("firstBatch") ? "firstBatch" : "nextBatch").doc().fields();
    while (each.next()) {
      events.add(each.value().doc());
    }
    return events;
  }

  /** Sends a {@code getMore} that waits for up to a minute. */
  Pending begin() {
    Pending pending =
        member.begin(
            database,
            "{getMore: {$numberLong: '"
                + id
                + "'}, collection: '"
                + collection
                + "', maxTimeMS: 60000}");
    member.settle();
    return pending;
  }

  /** The events of a reply. */
  List<Doc> events(Pending pending) {
    Doc reply = pending.reply();
    assertThat(show(reply, "ok")).as("%s", reply).isEqualTo("1.0");
    return take(reply);
  }

  /** The next events; those that there are, or else the first to come within some milliseconds. */
  List<Doc> next() {
    return take(
        member.ok(
            database,
            "{getMore: {$numberLong: '"
                + id
                + "'}, collection: '"
                + collection
                + "', maxTimeMS: 200}"));
  }

  /** The events of the first batch, which lie before its place. */
  List<Doc> unread() {
    List<Doc> events = first;
    first = List.of();
    return events;
  }

  /** The next events, at most that many; those of the first batch at first. */
  List<Doc> batch(int max) {
    if (!first.isEmpty()) {
      return unread();
    }
    return take(
        member.ok(
            database,
            "{getMore: {$numberLong: '"
                + id
                + "'}, collection: '"
                + collection
                + "', batchSize: "
                + max
                + ", maxTimeMS: 20}"));
  }

  /** The next events, as many as that. */
  List<Doc> next(int count) {
    List<Doc> events = new ArrayList<>(first);
    first = List.of();
    for (int tries = 0; events.size() < count && tries < 50; tries++) {
      events.addAll(next());
    }
    assertThat(events).hasSize(count);
    return events;
  }

  /** The types of the next events with their documents' ids. */
  List<String> summary(int count) {
    return next(count).stream().map(StreamClient::summary).toList();
  }

  static String summary(Doc event) {
    String type = event.get("operationType").string();
    return event.has("documentKey") ? type + " " + show(event, "documentKey._id") : type;
  }

  /** The token of the last batch, as an option. */
  String place() {
    return place.toString();
  }

  /** Whether a stream can be opened on a member. */
  static boolean isReadable(TestMember member) {
    return member.isAlive() && member.node().membership().view().isReadable();
  }

  boolean isOpen() {
    return id != 0;
  }
}
