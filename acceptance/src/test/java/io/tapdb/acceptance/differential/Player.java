// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.differential;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.bson.BsonArray;
import org.bson.BsonBinary;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonInt64;
import org.bson.BsonNull;
import org.bson.BsonString;
import org.bson.BsonValue;

/**
 * Plays scripts on one server. It fills in what a script cannot know: a number in {@code lsid}
 * stands for a session, {@code getMore} reads the last change stream, and the string {@code
 * 'token'} is the place of the first event that it has returned. After the command {@code profile},
 * it also observes the {@link Surroundings} of each command.
 */
final class Player implements AutoCloseable {
  private static final BsonString TOKEN = new BsonString("token");
  private static final List<BsonString> COLLECTIONS =
      List.of(new BsonString("c"), new BsonString("d"));
  private static final int NOT_IN_TRANSACTION = 263;

  private final Client client;
  private final Surroundings surroundings;
  private final Map<BsonValue, BsonDocument> sessions = new HashMap<>();
  private BsonDocument stream;
  private BsonValue token = TOKEN;
  private long rehearsals;
  private boolean isProfiling;
  private boolean hasChangedCatalog = true;

  Player(int port) throws IOException {
    client = new Client(port);
    surroundings = new Surroundings(client, port);
  }

  /** Leaves nothing but the empty collections {@code c} and {@code d}. */
  void reset() {
    killSessions();
    closeStream();
    token = TOKEN;
    if (isProfiling) {
      require("{profile: 0}");
      isProfiling = false;
    }
    // deleting is many times faster, and shrinking resets hundreds of times
    if (hasChangedCatalog) {
      require("{dropDatabase: 1}");
    }
    for (BsonString name : COLLECTIONS) {
      client.require(
          hasChangedCatalog
              ? new BsonDocument("create", name)
              : new BsonDocument("delete", name)
                  .append("deletes", BsonArray.parse("[{q: {}, limit: 0}]")));
    }
    hasChangedCatalog = false;
  }

  private void killSessions() {
    if (!sessions.isEmpty()) {
      client.require(
          new BsonDocument("killSessions", new BsonArray(List.copyOf(sessions.values()))));
      sessions.clear();
    }
  }

  /** The reply, with {@link Answers#RESULTS} for its cursor, and {@link Answers#STORED}. */
  BsonDocument play(BsonDocument command) {
    if (command.containsKey("getMore")) {
      return events();
    }
    if (isProfiling && Requests.defines(command)) {
      // it would wait for a transaction whose end was shrunk away
      killSessions();
    }
    BsonDocument filled =
        Values.rewritten(command, value -> value.equals(TOKEN) ? token : value).asDocument();
    filled.computeIfPresent("lsid", (name, number) -> session(number));
    BsonDocument reply = isProfiling ? surroundings.observe(filled) : client.send(filled);
    isProfiling |= command.containsKey("profile");
    if (Requests.opensStream(command)) {
      closeStream();
      stream = (BsonDocument) reply.remove("cursor");
    } else if (Requests.writesDocuments(command)) {
      BsonValue collection = command.get(command.getFirstKey());
      hasChangedCatalog |= !COLLECTIONS.contains(collection);
      reply.put(Answers.STORED, stored(collection));
    } else {
      hasChangedCatalog |= !Requests.onlyReads(command) && !command.containsKey("lsid");
    }
    return reply.containsKey("cursor") ? client.withAllBatches(filled, reply) : reply;
  }

  private BsonValue stored(BsonValue collection) {
    BsonDocument find = new BsonDocument("find", collection);
    BsonDocument reply = client.send(find);
    return reply.containsKey("cursor")
        ? client.withAllBatches(find, reply).get(Answers.RESULTS, BsonNull.VALUE)
        : BsonNull.VALUE;
  }

  /**
   * Plays a write in a transaction of its own, which is then aborted. What no transaction takes,
   * such as a write to a capped collection, is played as usual.
   */
  BsonDocument rehearse(BsonDocument command) {
    if (!Requests.writesDocuments(command)) {
      return play(command);
    }
    BsonDocument transaction =
        new BsonDocument("lsid", session(BsonNull.VALUE))
            .append("txnNumber", new BsonInt64(++rehearsals))
            .append("autocommit", BsonBoolean.FALSE);
    BsonDocument write = command.clone();
    write.keySet().removeAll(Set.of("startTransaction", "readConcern"));
    // as a first statement, the write would wait for other transactions
    send(BsonDocument.parse("{find: 'd', startTransaction: true}"), transaction);
    BsonDocument reply = send(write, transaction);
    send(BsonDocument.parse("{abortTransaction: 1, $db: 'admin'}"), transaction);
    return Answers.code(reply) == NOT_IN_TRANSACTION ? play(command) : reply;
  }

  private BsonDocument session(BsonValue number) {
    return sessions.computeIfAbsent(
        number, unused -> new BsonDocument("id", new BsonBinary(UUID.randomUUID())));
  }

  /** The events up to the last write. */
  private BsonDocument events() {
    if (stream == null) {
      return new BsonDocument();
    }
    BsonArray events =
        stream.remove("firstBatch") instanceof BsonArray first ? first : new BsonArray();
    long written = require("{ping: 1}").getTimestamp("operationTime").getValue();
    BsonDocument reply = client.readUpTo(stream, written, events);
    stream = reply.getDocument("cursor", null);
    if (stream == null) {
      return reply;
    }
    if (!events.isEmpty()) {
      token = events.get(0).asDocument().get("_id");
    }
    return new BsonDocument(Answers.RESULTS, events)
        .append("open", BsonBoolean.valueOf(Client.isOpen(stream)));
  }

  private void closeStream() {
    if (stream != null) {
      client.kill(stream);
    }
    stream = null;
  }

  /** Runs a command that is no part of a script, and must succeed. */
  BsonDocument require(String command) {
    return client.require(command);
  }

  private BsonDocument send(BsonDocument command, BsonDocument transaction) {
    command.putAll(transaction);
    return client.send(command);
  }

  @Override
  public void close() {
    surroundings.close();
    client.close();
  }
}
