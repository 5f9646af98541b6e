// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.life.data;

import static io.tapdb.sim.life.data.CollectionWorkload.DATABASE;
import static io.tapdb.sim.life.data.CollectionWorkload.MAJORITY;
import static io.tapdb.sim.life.data.CollectionWorkload.PATIENCE_MILLIS;
import static io.tapdb.sim.life.model.Client.json;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.sim.life.model.Client;
import io.tapdb.sim.life.model.Deployment;
import io.tapdb.sim.life.model.Feature;
import io.tapdb.sim.life.model.Reply;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The mirror, search index and change stream of a collection, which have to follow an undo. */
final class UndoFollowers {
  private static final int HISTORY_LOST = 286;

  private final Deployment deployment;
  private final Client client;
  private final String collection;
  private List<Doc> morning = List.of();
  private Value morningToken = Value.MISSING;

  UndoFollowers(Deployment deployment, Client client, String collection) {
    this.deployment = deployment;
    this.client = client;
    this.collection = collection;
  }

  /** A drop ends links, search indexes and streams, and its undo does not bring them back. */
  boolean outliveDrop() {
    return !deployment.has(Feature.MIRRORS)
        && !deployment.has(Feature.SEARCH)
        && !deployment.has(Feature.CHANGE_STREAMS);
  }

  void setUp() {
    if (deployment.has(Feature.MIRRORS)) {
      client.require(
          DATABASE, json("{create: '%sCopy', mirror: '%s', %s}", collection, collection, MAJORITY));
    }
    if (deployment.has(Feature.SEARCH)) {
      client.require(
          DATABASE,
          json(
              "{createSearchIndexes: '%s', indexes: [{definition: {mappings: {dynamic: true}}}]}",
              collection));
    }
  }

  /** Takes the documents from before the day's writes. */
  void begin(List<Doc> documents) {
    morning = documents;
    if (deployment.has(Feature.CHANGE_STREAMS)) {
      Reply opened = client.require(DATABASE, stream(""));
      morningToken = opened.get("cursor.postBatchResumeToken");
      close(opened);
    }
  }

  private Doc stream(String options) {
    return json(
        "{aggregate: '%s', pipeline: [{$changeStream: {%s}}], cursor: {batchSize: 10000}}",
        collection, options);
  }

  private void close(Reply batch) {
    Doc kill =
        json(
            "{killCursors: '%s', cursors: [{$numberLong: '%d'}]}",
            collection, batch.number("cursor.id"));
    var unused = client.call(batch.host(), DATABASE, kill);
  }

  void verify(List<Doc> documents, Consumer<String> fail) {
    Map<String, String> right = fields(documents);
    if (deployment.has(Feature.MIRRORS)) {
      Doc find = json("{find: '%sCopy'}", collection);
      await("the mirror", right, () -> fields(client.call(DATABASE, find).batch()), fail);
    }
    if (deployment.has(Feature.SEARCH)) {
      Doc search =
          json(
              "{aggregate: '%s', pipeline: [{$search: {range: {path: 'price', gt: 0}}}], cursor: {}}",
              collection);
      await(
          "a search for good prices",
          fields(documents.stream().filter(UndoFollowers::hasGoodPrice).toList()),
          () -> fields(client.call(DATABASE, search).batch()),
          fail);
    }
    if (deployment.has(Feature.CHANGE_STREAMS)) {
      await("the change stream", right, () -> replay(right), fail);
    }
  }

  private static boolean hasGoodPrice(Doc document) {
    return document.has("price") && document.get("price").int32() > 0;
  }

  private void await(
      String follower,
      Map<String, String> right,
      Supplier<Map<String, String>> read,
      Consumer<String> fail) {
    if (!deployment.poll(PATIENCE_MILLIS, () -> read.get().equals(right))) {
      fail.accept(follower + " gives " + read.get() + " instead of " + right);
    }
  }

  /** The documents of the morning with all changes since, or the given ones if those are lost. */
  private Map<String, String> replay(Map<String, String> ifLost) {
    Reply batch = client.call(DATABASE, stream("resumeAfter: " + morningToken));
    Map<String, String> state = fields(morning);
    while (batch.isOk()) {
      batch.batch().forEach(event -> apply(new Reply("", event), state));
      Doc more =
          new DocWriter()
              .put("getMore", batch.number("cursor.id"))
              .put("collection", collection)
              .put("maxTimeMS", 100)
              .build();
      batch = client.call(batch.host(), DATABASE, more);
      if (batch.isOk() && batch.batch().isEmpty()) {
        close(batch);
        break;
      }
    }
    return batch.code() == HISTORY_LOST ? ifLost : state;
  }

  private static void apply(Reply event, Map<String, String> state) {
    long id = event.number("documentKey._id");
    boolean isUpdate = event.get("operationType").string().equals("update");
    for (String field : GoodWrites.FIELDS) {
      Value value =
          event.get((isUpdate ? "updateDescription.updatedFields." : "fullDocument.") + field);
      if (!value.isMissing()) {
        state.put(id + "." + field, value.toString());
      } else if (!isUpdate
          || event.get("updateDescription.removedFields").toString().contains(field)) {
        state.remove(id + "." + field);
      }
    }
  }

  /** Each value by the id of its document and its field. */
  private static Map<String, String> fields(List<Doc> documents) {
    Map<String, String> values = new TreeMap<>();
    for (Doc document : documents) {
      GoodWrites.FIELDS.stream()
          .filter(document::has)
          .forEach(
              field ->
                  values.put(
                      CollectionWorkload.id(document) + "." + field,
                      document.get(field).toString()));
    }
    return values;
  }
}
