// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.differential;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonInt64;
import org.bson.BsonString;
import org.bson.BsonTimestamp;
import org.bson.BsonValue;

/**
 * Observes what programs read around the result of a command, while a {@link SecondWriter} writes:
 * its records in the profile, its oplog entries, its time against its change events, and the listed
 * definitions. What {@code docs/reference/commands.md} describes as a server's own is left out.
 */
final class Surroundings implements AutoCloseable {
  private static final List<String> COUNTS =
      List.of("nreturned", "ninserted", "ndeleted", "nMatched", "nModified", "nUpserted");
  private static final Set<String> OF_ANY_REQUEST = Set.of("lsid", "$db", "comment");

  private final Client client;
  private final SecondWriter other;
  private int commands;

  Surroundings(Client client, int port) throws IOException {
    this.client = client;
    this.other = new SecondWriter(port);
  }

  /** Sends a command, and returns its reply with {@link Answers#AROUND}. */
  BsonDocument observe(BsonDocument command) {
    BsonInt32 mark = new BsonInt32(++commands);
    command.put("comment", mark);
    long before = other.write();
    BsonDocument reply = other.during(() -> client.send(command));
    // first, because a record must be there when the reply is
    BsonArray records = profiled(mark);
    BsonDocument around = new BsonDocument();
    List<BsonDocument> entries = Requests.onlyReads(command) ? List.of() : logged(before);
    // MongoDB has no record of some requests that fail or find nothing to define
    boolean hasEffect = !entries.isEmpty() || !Requests.defines(command);
    if (Answers.code(reply) == 0 && hasEffect && !Requests.writesResults(command)) {
      around.put("profile", records);
    }
    if (!Requests.onlyReads(command)) {
      around.put("oplog", OplogShapes.of(entries));
      around.put("time", new BsonString(time(command, reply, before, entries)));
      if (Requests.defines(command) || Requests.writesResults(command)) {
        around.put("definitions", definitions());
      }
    }
    return reply.append(Answers.AROUND, around);
  }

  private BsonArray profiled(BsonValue mark) {
    BsonDocument find =
        BsonDocument.parse("{find: 'system.profile'}")
            .append("filter", new BsonDocument("command.comment", mark));
    return new BsonArray(client.all(find).stream().map(Surroundings::record).toList());
  }

  private static BsonDocument record(BsonDocument record) {
    BsonDocument command = record.getDocument("command");
    boolean isWhole = command.containsKey("$db");
    command.keySet().removeAll(OF_ANY_REQUEST);
    if (isWhole) {
      command.remove("documents");
      record.remove("nModified");
    }
    BsonDocument shown =
        new BsonDocument("op", record.get("op"))
            .append("ns", record.get("ns"))
            .append("command", isWhole ? Values.withSortedFields(command) : command);
    COUNTS.stream()
        .filter(record::containsKey)
        .forEach(name -> shown.put(name, new BsonInt64(record.getNumber(name).longValue())));
    return shown;
  }

  /** The entries after that time that concern the database of the scripts. */
  private List<BsonDocument> logged(long after) {
    // a request that fails need not have waited for its entries
    other.awaitCommit();
    BsonDocument filter =
        BsonDocument.parse("{$or: [{ns: /^test\\./}, {'o.applyOps.ns': /^test\\./}]}")
            .append("ts", new BsonDocument("$gt", new BsonTimestamp(after)));
    return client.all(
        BsonDocument.parse("{find: 'oplog.rs', $db: 'local'}").append("filter", filter));
  }

  /** How the {@code operationTime} of a write relates to what happened before and in it. */
  private String time(
      BsonDocument command, BsonDocument reply, long before, List<BsonDocument> entries) {
    if (command.containsKey("autocommit") && !command.containsKey("commitTransaction")) {
      return "of a statement";
    } else if (reply.containsKey("code")) {
      // MongoDB may answer a request that it cannot parse with the time of an earlier one
      return "of a failure";
    }
    long time = reply.getTimestamp("operationTime").getValue();
    long last = entries.isEmpty() ? before : entries.getLast().getTimestamp("ts").getValue();
    if (time > reply.getDocument("$clusterTime").getTimestamp("clusterTime").getValue()) {
      return "after the cluster time";
    } else if (time < last) {
      return "too early";
    }
    // what ends by changing nothing has the time of the other client's write, if there was one
    boolean endsWithChange =
        Answers.code(reply) == 0
            && !entries.isEmpty()
            && !endsWithoutEvent(command, entries.getLast())
            && Requests.hasOneStep(command);
    long event = endsWithChange ? lastEvent(before, last) : 0;
    return event == 0 ? "late enough" : time == event ? "of the last event" : "of no event";
  }

  /**
   * In MongoDB, an index build and the definitions of a time series end with a write that is no
   * event.
   */
  private static boolean endsWithoutEvent(BsonDocument command, BsonDocument lastEntry) {
    return command.containsKey("createIndexes")
        || command.containsKey("timeseries")
        || Values.text(lastEntry.get("o")).contains("system.buckets.");
  }

  /** The time of the last event in that span, or 0. */
  private long lastEvent(long after, long upTo) {
    BsonDocument options =
        BsonDocument.parse("{showExpandedEvents: true}")
            .append("startAtOperationTime", new BsonTimestamp(after));
    BsonDocument watch =
        BsonDocument.parse("{aggregate: 1, cursor: {}}")
            .append("pipeline", new BsonArray(List.of(new BsonDocument("$changeStream", options))));
    List<BsonDocument> events = client.eventsUpTo(watch, upTo);
    return events.isEmpty() ? 0 : events.getLast().getTimestamp("clusterTime").getValue();
  }

  /** The collections and views by name, each with its indexes. */
  private BsonValue definitions() {
    List<BsonValue> all = new ArrayList<>();
    for (BsonDocument listed :
        client.all(BsonDocument.parse("{listCollections: 1, filter: {name: /^.$/}}"))) {
      if (!listed.getString("type").getValue().equals("view")) {
        List<BsonDocument> indexes =
            client.all(new BsonDocument("listIndexes", listed.get("name")));
        listed.put("indexes", Values.withSortedElements(new BsonArray(indexes)));
      }
      all.add(listed);
    }
    return Values.withSortedElements(new BsonArray(all));
  }

  @Override
  public void close() {
    other.close();
  }
}
