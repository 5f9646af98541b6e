// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.differential;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.bson.BsonArray;
import org.bson.BsonBinary;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonInt64;
import org.bson.BsonString;
import org.bson.RawBsonDocument;
import org.bson.codecs.BsonDocumentCodec;

/** A server that holds the collections of a workload, and tells what each request costs. */
final class ProfiledServer implements AutoCloseable {
  /** A reply, and the work for it. */
  record Outcome(BsonDocument reply, Cost cost) {}

  /** The code in place of a reply that would fill the heap of the test. */
  static final int TOO_LARGE = -1;

  private static final int MAX_REPLY_BYTES = 3 << 20;
  private static final int INSERTED_AT_ONCE = 10_000;
  private static final BsonInt32 ONE_BATCH = new BsonInt32(1_000_000);
  private static final BsonDocument LAST_RECORD =
      BsonDocument.parse(
          """
          {find: 'system.profile', sort: {$natural: -1}, limit: 1, projection:
            {ns: 1, keysExamined: 1, docsExamined: 1, hasSortStage: 1, planSummary: 1,
             planningExamined: 1}}""");

  private final Client client;
  private final BsonDocument session = new BsonDocument("id", new BsonBinary(UUID.randomUUID()));
  private long transactions;
  private UnaryOperator<BsonDocument> fault = request -> request;

  ProfiledServer(int port) throws IOException {
    client = new Client(port);
  }

  /** From now on, changes each request that is measured. */
  void plant(UnaryOperator<BsonDocument> fault) {
    this.fault = fault;
  }

  void clear() {
    client.require("{profile: 0}");
    client.require("{dropDatabase: 1}");
  }

  /** Whether the index is accepted as a new one. */
  boolean create(Workload.Index index) {
    BsonDocument command =
        new BsonDocument("createIndexes", new BsonString(index.collection()))
            .append("indexes", new BsonArray(List.of(index.definition())));
    BsonDocument reply = client.send(command);
    return Answers.code(reply) == 0
        && !reply.get("numIndexesAfter").equals(reply.get("numIndexesBefore"));
  }

  void fill(Shop shop) {
    shop.collections().forEach(this::insert);
    Shop.VIEWS.forEach(view -> client.require(view.clone()));
    // or MongoDB logs every request on a busy machine
    client.require("{profile: 2, slowms: 100000}");
  }

  private void insert(String collection, List<BsonDocument> documents) {
    for (int from = 0; from < documents.size(); from += INSERTED_AT_ONCE) {
      int to = Math.min(documents.size(), from + INSERTED_AT_ONCE);
      client.require(
          new BsonDocument("insert", new BsonString(collection))
              .append("documents", new BsonArray(documents.subList(from, to))));
    }
  }

  void hide(Workload.Index index, boolean isHidden) {
    client.require(
        "{collMod: '%s', index: {name: %s, hidden: %s}, writeConcern: {w: 1}}"
            .formatted(index.collection(), Values.text(index.definition().get("name")), isHidden));
  }

  void forgetPlans() {
    Stream.of("orders", "archive", "users")
        .forEach(name -> client.require("{planCacheClear: '" + name + "'}"));
  }

  Outcome measure(BsonDocument request) {
    BsonDocument reply = run(fault.apply(request.clone()));
    if (Answers.code(reply) != 0) {
      return new Outcome(reply, Cost.of(new BsonDocument()));
    }
    BsonDocument record = client.all(LAST_RECORD.clone()).getFirst();
    assertThat(record.getString("ns").getValue())
        .as("the record of %s", request)
        .doesNotContain("system.profile");
    return new Outcome(reply, Cost.of(record));
  }

  /** Answers in one batch. What removes documents runs in a transaction that is aborted. */
  BsonDocument run(BsonDocument request) {
    BsonDocument command = request.clone();
    if (command.containsKey("find")) {
      command.put("batchSize", ONE_BATCH);
    } else if (command.containsKey("aggregate")) {
      command.put("cursor", new BsonDocument("batchSize", ONE_BATCH));
    } else if (command.containsKey("delete") || command.containsKey("remove")) {
      transactions++;
      BsonDocument reply =
          client.send(inTransaction(command).append("startTransaction", BsonBoolean.TRUE));
      client.send(
          inTransaction(
              BsonDocument.parse("{abortTransaction: 1, $db: 'admin', writeConcern: {w: 1}}")));
      return reply;
    }
    RawBsonDocument bytes = client.undecoded(command);
    if (bytes.getByteBuffer().remaining() > MAX_REPLY_BYTES) {
      client.kill(bytes.getDocument("cursor"));
      return BsonDocument.parse("{code: " + TOO_LARGE + ", errmsg: 'too large to compare'}");
    }
    BsonDocument reply = bytes.decode(new BsonDocumentCodec());
    return reply.containsKey("cursor") ? client.withAllBatches(command, reply) : reply;
  }

  private BsonDocument inTransaction(BsonDocument command) {
    return command
        .append("lsid", session)
        .append("txnNumber", new BsonInt64(transactions))
        .append("autocommit", BsonBoolean.FALSE);
  }

  @Override
  public void close() {
    client.close();
  }
}
