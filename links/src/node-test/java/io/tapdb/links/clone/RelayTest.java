// SPDX-License-Identifier: Apache-2.0
package io.tapdb.links.clone;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.commands.Pending;
import io.tapdb.commands.TestNode;
import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.link.LinkId;
import io.tapdb.engine.request.ReadAt;
import io.tapdb.links.feed.FeedRequest;
import java.util.List;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonInt64;
import org.bson.json.JsonMode;
import org.bson.json.JsonWriterSettings;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clones whose rounds the test carries from one node to another, as {@code tapdb restore} does. */
class RelayTest {
  private static final JsonWriterSettings EXACT =
      JsonWriterSettings.builder().outputMode(JsonMode.EXTENDED).build();

  private final TestNode source = TestNode.start();
  private final TestNode target = TestNode.start();
  private Doc query = Doc.EMPTY;

  @BeforeEach
  void fill() {
    // test nodes draw the same random numbers, and so begin with the same process id
    source.restart();
    source.fill("c", 1, 3500, "n: #");
  }

  @AfterEach
  void stop() {
    source.close();
    target.close();
  }

  private static Doc await(TestNode node, Doc command) {
    Pending pending = node.begin("admin", command);
    node.threads().settle();
    while (!pending.isDone()) {
      node.threads().advance(50);
    }
    return pending.reply();
  }

  private DocWriter request(String relay) {
    return new DocWriter()
        .put("_cloneRelay", "test.c")
        .put("from", "test.c")
        .put("relay", relay)
        .put("query", query);
  }

  private Doc exchange(String relay, Doc last) {
    DocWriter next = request(relay);
    if (last.has("ask")) {
      next.put("round", last.get("round")).put("answer", await(source, last.get("ask").doc()));
    }
    return await(target, next.build());
  }

  private Doc twoRounds(String relay) {
    Doc reply = exchange(relay, exchange(relay, exchange(relay, Doc.EMPTY)));
    assertThat(reply.has("ask")).as("%s", reply).isTrue();
    return reply;
  }

  private Doc finish(String relay, Doc last) {
    Doc reply = exchange(relay, last);
    return reply.has("result") || reply.has("errmsg") ? reply : finish(relay, reply);
  }

  private void assertEqual() {
    assertThat(target.find("{find: 'c'}").toString())
        .isEqualTo(source.find("{find: 'c', filter: " + query + "}").toString());
  }

  private List<Namespace> collections() {
    try (ReadView view = target.engine().links().readView(LinkId.of(""), ReadAt.NEWEST)) {
      return view.catalog().inDatabase("test").stream().map(CollectionEntry::namespace).toList();
    }
  }

  @Test
  void changesDuringTheCopyAreInItAndNobodySeesHalfOfIt() {
    Doc reply = twoRounds("r");
    assertThat(TestNode.show(target.ok("{listCollections: 1}"), "cursor.firstBatch"))
        .isEqualTo("[]");
    source.ok("{update: 'c', updates: [{q: {n: {$mod: [7, 0]}}, u: {$inc: {n: 1}}, multi: true}]}");
    assertThat(TestNode.show(target.ok("admin", "{replicationReport: 1}"), "links.0"))
        .contains("\"kind\": \"Clone\"", "\"copied\": 57");
    source.ok("{delete: 'c', deletes: [{q: {_id: {$in: [1, 3400]}}, limit: 0}]}");
    source.ok("{insert: 'c', documents: [{_id: 1, again: true}]}");

    assertThat(TestNode.show(finish("r", reply), "result.documents")).isEqualTo("3499");
    assertEqual();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{collMod: 'c', validator: {n: {$gt: 3000}}, expireAfterSeconds: 500}",
        "{convertToCapped: 'c', size: 1000000}"
      })
  void optionsThatChangeDuringTheCopyAreThoseOfTheClone(String change) {
    Doc reply = twoRounds("r");
    source.ok(change);

    assertThat(finish("r", reply).has("result")).isTrue();
    target.crash();

    String options = "cursor.firstBatch.0.options";
    assertThat(TestNode.show(target.ok("{listCollections: 1}"), options))
        .isEqualTo(TestNode.show(source.ok("{listCollections: 1}"), options));
    assertEqual();
  }

  @Test
  void documentsEnterAndLeaveTheQueryDuringTheCopy() {
    query = Json.parse("{n: {$gt: 100}}");
    Doc reply = twoRounds("r");
    source.ok(
        "{update: 'c', updates: [{q: {_id: {$lte: 150}}, u: [{$set: {n: {$subtract: [200, '$n']}}}], multi: true}]}");

    assertThat(finish("r", reply).has("result")).isTrue();
    assertEqual();
  }

  @Test
  void goesOnAfterACrashAndAnswersAgainAfterItsEnd() {
    Doc reply = twoRounds("r");
    target.crash();

    Doc next = exchange("r", reply);
    assertThat(FeedRequest.parse(next.get("ask").doc()).position().copied()).isPositive();
    Doc result = finish("r", next).get("result").doc();
    assertEqual();
    target.restart();
    assertThat(finish("r", Doc.EMPTY).get("result").toString()).isEqualTo(result.toString());
    target.threads().advance(302_000);
    assertThat(target.engine().links().rows(ReadAt.NEWEST)).isEmpty();
  }

  @Test
  void collectionInMemoryIsCopiedAgainAfterACrash() {
    source.ok("{drop: 'c'}");
    source.ok("{create: 'c', storage: 'memory'}");
    fill();
    twoRounds("r");
    target.crash();

    assertThat(finish("r", Doc.EMPTY).has("result")).isTrue();
    assertEqual();
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 1, 1500, 1L << 62, Long.MAX_VALUE})
  void recordIdOutOfPlaceEndsTheCloneAndNotTheNode(long recordId) {
    Doc reply = twoRounds("r");
    Doc answer = await(source, reply.get("ask").doc());
    BsonDocument wrong = BsonDocument.parse(Json.toBsonDocument(answer).toJson(EXACT));
    BsonArray rows = wrong.getDocument("range").getArray("rows");
    rows.get(5).asDocument().put("rid", new BsonInt64(recordId));
    DocWriter next = request("r").put("round", reply.get("round"));

    reply = await(target, next.put("answer", Json.parse(wrong.toJson(EXACT))).build());

    assertThat(finish("r", reply).has("errmsg")).isTrue();
    assertThat(collections()).isEmpty();
  }

  @Test
  void beginsAgainIfTheOplogOfTheSourceNoLongerReaches() {
    Doc reply = twoRounds("r");
    source.ok("{delete: 'c', deletes: [{q: {_id: {$lt: 10}}, limit: 0}]}");
    DocWriter lost = request("r").put("round", reply.get("round"));

    Doc next = await(target, lost.put("answer", Json.parse("{code: 286, errmsg: 'gone'}")).build());

    assertThat(finish("r", next).has("result")).isTrue();
    assertEqual();
  }

  @Test
  void cancelledOrAbandonedRestoreLeavesNothing() {
    twoRounds("cancelled");
    assertThat(collections()).hasSize(1);
    assertThat(await(target, request("cancelled").put("cancel", true).build()).has("errmsg"))
        .isTrue();
    assertThat(collections()).isEmpty();

    twoRounds("abandoned");
    target.threads().advance(121_000);
    assertThat(collections()).isEmpty();

    twoRounds("crashed");
    target.crash();
    target.threads().advance(303_000);
    assertThat(collections()).isEmpty();
  }

  @Test
  void roundMayTakeAnyTimeWhileTheToolSaysThatItIsUnderWay() {
    Doc reply = exchange("r", Doc.EMPTY);
    for (int seconds = 0; seconds < 400; seconds += 4) {
      target.threads().advance(4000);
      await(target, request("r").put("round", reply.get("round")).build());
    }

    assertThat(exchange("other", Doc.EMPTY).get("code").int32()).isEqualTo(117);
    assertThat(finish("r", reply).has("result")).isTrue();
    assertEqual();
  }

  @Test
  void restoreOfAKilledToolGivesWayToTheNext() {
    twoRounds("killed");
    assertThat(exchange("next", Doc.EMPTY).get("code").int32()).isEqualTo(117);
    target.threads().advance(6000);
    exchange("next", Doc.EMPTY);
    target.threads().advance(200);

    assertThat(finish("next", Doc.EMPTY).has("result")).isTrue();
    assertThat(collections()).containsExactly(new Namespace("test", "c"));
  }

  @Test
  void droppedOriginOrTakenNameEndsIt() {
    Doc reply = twoRounds("r");
    target.ok("{insert: 'c', documents: [{_id: 'mine'}]}");
    assertThat(finish("r", reply).get("code").int32()).isEqualTo(48);
    assertThat(target.find("{find: 'c'}")).hasSize(1);

    target.ok("{drop: 'c'}");
    reply = twoRounds("s");
    source.ok("{drop: 'c'}");
    assertThat(finish("s", reply).get("errmsg").string()).contains("dropped");
    assertThat(collections()).isEmpty();
  }

  @Test
  void malformedAnswerEndsTheCloneAndNotTheNode() {
    DocWriter wrong = request("r").put("round", twoRounds("r").get("round"));

    assertThat(await(target, wrong.put("answer", Json.parse("{v: 1}")).build()).has("errmsg"))
        .isTrue();
    assertThat(collections()).isEmpty();
  }
}
