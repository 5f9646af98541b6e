// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.set;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.sim.member.SimMember;
import io.tapdb.sim.report.Coverage;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A client that writes to a collection with search indexes, changes those, and searches it: on any
 * member, at any read concern, and in transactions. Each request also scans the collection, in the
 * same snapshot, and both have to find the same documents.
 */
final class Searches {
  private static final int DOCUMENTS = 60;
  private static final int WORDS = 4;
  private static final long LONGEST_THOUGHT_MILLIS = 200;
  private static final String TEXT = "{mappings: {fields: {t: {type: 'string'}}}}";
  private static final String WIDER_TEXT = "{mappings: {dynamic: true}}";
  private static final String VECTORS =
      "{fields: [{type: 'vector', path: 'v', numDimensions: 2, similarity: 'euclidean'},"
          + " {type: 'filter', path: 't'}]}";

  private final SimSet set;
  private final RandomGenerator random;
  private final Doc session;
  private final List<String> problems = new ArrayList<>();
  private SimMember target;
  private boolean defined;
  private boolean resting;
  private long transactions;

  /** The time of a snapshot a while ago; 0 for none. */
  private long earlier;

  Searches(SimSet set) {
    this.set = set;
    this.random = World.random(set.random.nextLong());
    this.session =
        new DocWriter()
            .put("id", CollectionEntry.valueOf(new UUID(random.nextLong(), random.nextLong())))
            .build();
    this.target = set.hosts.getFirst();
  }

  void begin() {
    set.timeline.afterMillis(
        random.nextLong(1, LONGEST_THOUGHT_MILLIS), set.operator.run(), this::act);
  }

  void rest() {
    resting = true;
  }

  List<String> problems() {
    return problems;
  }

  private void act() {
    if (resting) {
      return;
    }
    int choice = random.nextInt(100);
    if (!defined) {
      send(command(write()), written -> define());
    } else if (choice < 45) {
      send(command(write()).put("writeConcern", Json.parse("{w: 1}")), written -> begin());
    } else if (choice < 85) {
      searchAnywhere();
    } else if (choice < 97) {
      transact();
    } else {
      redefine();
    }
  }

  private void define() {
    String indexes =
        "[{name: 'vectors', type: 'vectorSearch', definition: "
            + VECTORS
            + "}, {definition: "
            + TEXT
            + "}]";
    set.operator.send(
        target,
        "test",
        Json.parse("{createSearchIndexes: 'found', indexes: " + indexes + "}"),
        reply -> {
          // an attempt without an answer may have succeeded, and another definition followed
          defined = Operator.isOk(reply) || hasCode(reply, ErrorCode.INDEX_ALREADY_EXISTS);
          begin();
        });
  }

  private static boolean hasCode(Doc reply, ErrorCode code) {
    return reply != null && reply.get("code").sameBytes(Value.of(code.code()));
  }

  private void redefine() {
    defined = random.nextInt(3) > 0;
    String definition = random.nextBoolean() ? TEXT : WIDER_TEXT;
    send(
        command(
            defined
                ? "{updateSearchIndex: 'found', name: 'default', definition: " + definition + "}"
                : "{dropSearchIndex: 'found', name: 'default'}"),
        reply -> begin());
  }

  private void searchAnywhere() {
    DocWriter request = search().put("$readPreference", Json.parse("{mode: 'secondaryPreferred'}"));
    String level = List.of("local", "majority", "snapshot").get(random.nextInt(3));
    request.put("maxTimeMS", 1000).open("readConcern").put("level", level);
    if (level.equals("snapshot") && earlier != 0 && random.nextInt(4) > 0) {
      request.putTimestamp("atClusterTime", earlier);
    }
    SimMember member = set.hosts.get(random.nextInt(set.hosts.size()));
    set.operator.send(member, "test", request.close().build(), this::check);
    begin();
  }

  private void transact() {
    transactions++;
    String end = random.nextBoolean() ? "commitTransaction" : "abortTransaction";
    send(
        statement(command(write())).put("startTransaction", true),
        written ->
            send(
                statement(search()),
                found -> {
                  if (check(found)) {
                    set.coverage.count(Coverage.Event.SEARCHED_IN_TRANSACTION);
                  }
                  Doc last = statement(command("{" + end + ": 1, writeConcern: {w: 1}}")).build();
                  set.operator.send(target, "admin", last, reply -> begin());
                }));
  }

  private static DocWriter command(String json) {
    return new DocWriter().copyAll(Json.parse(json));
  }

  private DocWriter statement(DocWriter command) {
    return command.put("lsid", session).put("txnNumber", transactions).put("autocommit", false);
  }

  private void send(DocWriter command, Consumer<Doc> then) {
    set.operator.send(
        target,
        "test",
        command.build(),
        reply -> {
          if (Operator.isOk(reply)) {
            then.accept(reply);
          } else {
            target = set.primary() == null ? target : set.primary();
            defined &= !hasCode(reply, ErrorCode.INDEX_NOT_FOUND);
            begin();
          }
        });
  }

  private String word() {
    return "'w" + random.nextInt(WORDS) + "'";
  }

  private String write() {
    int id = random.nextInt(DOCUMENTS);
    String update =
        switch (random.nextInt(8)) {
          case 0 -> "{q: {_id: {$gte: " + id + "}}, u: {$set: {t: " + word() + "}}, multi: true}";
          case 1 -> "{q: {_id: {$lt: " + id + "}}, u: {$inc: {n: 1}}, multi: true}";
          case 2 -> null;
          default ->
              IntStream.range(id, id + 1 + random.nextInt(4))
                  .mapToObj(
                      each ->
                          "{q: {_id: "
                              + each
                              + "}, upsert: true, u: {v: [1, "
                              + each
                              + "], t: "
                              + word()
                              + "}}")
                  .collect(Collectors.joining(", "));
        };
    return update == null
        ? "{delete: 'found', deletes: [{q: {_id: {$mod: [20, " + id % 20 + "]}}, limit: 0}]}"
        : "{update: 'found', updates: [" + update + "]}";
  }

  /** One batch has the hits, the documents of the scan, and a count if the indexes exist. */
  private DocWriter search() {
    String word = word();
    String text = "{text: {path: 't', query: " + word + "}}";
    String first =
        random.nextBoolean()
            ? "{$search: " + text + "}"
            : "{$vectorSearch: {index: 'vectors', path: 'v', queryVector: [0, 0], limit: 100,"
                + (" numCandidates: 100, filter: {t: " + word + "}}}");
    return command(
        ("{aggregate: 'found', cursor: {batchSize: 1000}, pipeline: [" + first)
            + ", {$replaceWith: {hit: '$$ROOT'}}, {$unionWith: {coll: 'found', pipeline: [{$match:"
            + (" {t: " + word + "}}, {$replaceWith: {scanned: '$$ROOT'}}]}},")
            + (" {$unionWith: {coll: 'found', pipeline: [{$searchMeta: " + text + "}]}}]}"));
  }

  /** Returns whether the reply had something to compare. */
  private boolean check(Doc reply) {
    if (!Operator.isOk(reply)) {
      return false;
    }
    Doc cursor = reply.get("cursor").doc();
    earlier = cursor.has("atClusterTime") ? cursor.get("atClusterTime").int64() : earlier;
    List<Doc> rows = cursor.get("firstBatch").doc().documents();
    Value count = rows.isEmpty() ? Value.MISSING : rows.getLast().get("count");
    if (!count.isDocument() || !count.doc().has("lowerBound")) {
      return false;
    }
    List<String> hits = values(rows, "hit");
    List<String> scanned = values(rows, "scanned");
    if (!hits.equals(scanned) || count.doc().get("lowerBound").int64() != scanned.size()) {
      problems.add("a search finds " + hits + " and counts " + count + ", a scan " + scanned);
    }
    set.coverage.count(Coverage.Event.SEARCHED);
    return true;
  }

  private static List<String> values(List<Doc> rows, String field) {
    return rows.stream()
        .filter(row -> row.has(field))
        .map(row -> row.get(field).toString())
        .sorted()
        .toList();
  }
}
