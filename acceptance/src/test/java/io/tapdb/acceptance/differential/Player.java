// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.differential;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.acceptance.overload.WireLine;
import io.tapdb.document.bson.Doc;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.bson.BsonArray;
import org.bson.BsonBinary;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonInt64;
import org.bson.BsonNull;
import org.bson.BsonString;
import org.bson.BsonValue;
import org.bson.RawBsonDocument;
import org.bson.codecs.BsonDocumentCodec;

/**
 * Plays scripts on one server. It fills in what a script cannot know: a number in {@code lsid}
 * stands for a session, {@code getMore} reads the last change stream, and the string {@code
 * 'token'} is the place of the first event that it has returned.
 */
final class Player implements AutoCloseable {
  private static final BsonDocumentCodec CODEC = new BsonDocumentCodec();
  private static final BsonString DATABASE = new BsonString("test");
  private static final BsonString TOKEN = new BsonString("token");
  private static final List<BsonString> COLLECTIONS =
      List.of(new BsonString("c"), new BsonString("d"));
  private static final int MAX_EMPTY_POLLS = 1000;
  private static final int NOT_IN_TRANSACTION = 263;
  private static final BsonInt32 STREAM_WAIT_MILLIS = new BsonInt32(10);

  private final WireLine line;
  private final Map<BsonValue, BsonDocument> sessions = new HashMap<>();
  private BsonDocument stream;
  private BsonValue token = TOKEN;
  private long rehearsals;
  private boolean hasChangedCatalog = true;

  Player(int port) throws IOException {
    line = new WireLine(port);
  }

  /** Leaves nothing but the empty collections {@code c} and {@code d}. */
  void reset() {
    if (!sessions.isEmpty()) {
      require(new BsonDocument("killSessions", new BsonArray(List.copyOf(sessions.values()))));
      sessions.clear();
    }
    closeStream();
    token = TOKEN;
    // deleting is many times faster, and shrinking resets hundreds of times
    if (hasChangedCatalog) {
      require("{dropDatabase: 1}");
    }
    for (BsonString name : COLLECTIONS) {
      require(
          hasChangedCatalog
              ? new BsonDocument("create", name)
              : new BsonDocument("delete", name)
                  .append("deletes", BsonArray.parse("[{q: {}, limit: 0}]")));
    }
    hasChangedCatalog = false;
  }

  /** The reply, with {@link Answers#RESULTS} for its cursor, and {@link Answers#STORED}. */
  BsonDocument play(BsonDocument command) {
    if (command.containsKey("getMore")) {
      return events();
    }
    BsonDocument filled =
        Values.rewritten(command, value -> value.equals(TOKEN) ? token : value).asDocument();
    filled.computeIfPresent("lsid", (name, number) -> session(number));
    BsonDocument reply = send(filled);
    if (Requests.opensStream(command)) {
      closeStream();
      stream = (BsonDocument) reply.remove("cursor");
    } else if (Requests.writesDocuments(command)) {
      BsonValue collection = command.get(command.getFirstKey());
      hasChangedCatalog |= !COLLECTIONS.contains(collection);
      reply.put(
          Answers.STORED,
          play(new BsonDocument("find", collection)).get(Answers.RESULTS, BsonNull.VALUE));
    } else {
      hasChangedCatalog |= !Requests.onlyReads(command) && !command.containsKey("lsid");
    }
    return reply.containsKey("cursor") ? withAllBatches(filled, reply) : reply;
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

  private BsonDocument withAllBatches(BsonDocument command, BsonDocument reply) {
    BsonDocument cursor = reply.remove("cursor").asDocument();
    BsonArray results = cursor.getArray("firstBatch");
    while (isOpen(cursor)) {
      BsonDocument getMore = getMore(cursor);
      Stream.of("lsid", "txnNumber", "autocommit", "$db")
          .filter(command::containsKey)
          .forEach(name -> getMore.put(name, command.get(name)));
      BsonDocument next = send(getMore);
      if (!next.containsKey("cursor")) {
        return next;
      }
      cursor = next.getDocument("cursor");
      results.addAll(cursor.getArray("nextBatch"));
    }
    return reply.append(Answers.RESULTS, results);
  }

  /**
   * Reads until the stream has run dry behind the last write; a busy server runs dry earlier too.
   */
  private BsonDocument events() {
    if (stream == null) {
      return new BsonDocument();
    }
    BsonArray events =
        stream.remove("firstBatch") instanceof BsonArray first ? first : new BsonArray();
    long written = require("{ping: 1}").getTimestamp("operationTime").getValue();
    int pollsLeft = MAX_EMPTY_POLLS;
    boolean hasMore = true;
    while (hasMore && isOpen(stream)) {
      BsonDocument reply = send(getMore(stream).append("maxTimeMS", STREAM_WAIT_MILLIS));
      stream = reply.getDocument("cursor", null);
      if (stream == null) {
        return reply;
      }
      hasMore =
          events.addAll(stream.getArray("nextBatch"))
              || (isOpen(stream) && timeOf(stream) < written && pollsLeft-- > 0);
    }
    if (!events.isEmpty()) {
      token = events.get(0).asDocument().get("_id");
    }
    return new BsonDocument(Answers.RESULTS, events)
        .append("open", BsonBoolean.valueOf(isOpen(stream)));
  }

  /** A token begins with one byte and a timestamp. */
  private static long timeOf(BsonDocument cursor) {
    String token = cursor.getDocument("postBatchResumeToken").getString("_data").getValue();
    return Long.parseUnsignedLong(token.substring(2, 18), 16);
  }

  private void closeStream() {
    if (stream != null && isOpen(stream)) {
      require(
          new BsonDocument("killCursors", collection(stream))
              .append("cursors", new BsonArray(List.of(stream.get("id")))));
    }
    stream = null;
  }

  private static boolean isOpen(BsonDocument cursor) {
    return cursor.getInt64("id").getValue() != 0;
  }

  private static BsonDocument getMore(BsonDocument cursor) {
    return new BsonDocument("getMore", cursor.get("id")).append("collection", collection(cursor));
  }

  private static BsonString collection(BsonDocument cursor) {
    return new BsonString(cursor.getString("ns").getValue().split("\\.", 2)[1]);
  }

  /** Runs a command that is no part of a script, and must succeed. */
  BsonDocument require(String command) {
    return require(BsonDocument.parse(command));
  }

  private BsonDocument require(BsonDocument command) {
    BsonDocument reply = send(command);
    assertThat(Answers.code(reply)).as("%s: %s", command, reply).isZero();
    return reply;
  }

  private BsonDocument send(BsonDocument command, BsonDocument transaction) {
    command.putAll(transaction);
    return send(command);
  }

  private BsonDocument send(BsonDocument command) {
    command.putIfAbsent("$db", DATABASE);
    try {
      Doc reply = line.run(Doc.at(new RawBsonDocument(command, CODEC).getByteBuffer().array(), 0));
      return new RawBsonDocument(reply.bytes(), reply.offset(), reply.length()).decode(CODEC);
    } catch (IOException lost) {
      throw new UncheckedIOException("no reply to " + Values.text(command), lost);
    }
  }

  @Override
  public void close() {
    line.close();
  }
}
