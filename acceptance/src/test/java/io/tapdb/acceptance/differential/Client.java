// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.differential;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.acceptance.overload.WireLine;
import io.tapdb.document.bson.Doc;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.stream.Stream;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonString;
import org.bson.BsonValue;
import org.bson.RawBsonDocument;
import org.bson.codecs.BsonDocumentCodec;

/** A connection to one server, whose commands go to the database {@code test} by default. */
final class Client implements AutoCloseable {
  private static final BsonDocumentCodec CODEC = new BsonDocumentCodec();
  private static final BsonString DATABASE = new BsonString("test");
  private static final int MAX_EMPTY_POLLS = 1000;
  private static final BsonInt32 STREAM_WAIT_MILLIS = new BsonInt32(10);

  private final WireLine line;

  Client(int port) throws IOException {
    line = new WireLine(port);
  }

  BsonDocument send(BsonDocument command) {
    return undecoded(command).decode(CODEC);
  }

  RawBsonDocument undecoded(BsonDocument command) {
    command.putIfAbsent("$db", DATABASE);
    try {
      Doc reply = line.run(Doc.at(new RawBsonDocument(command, CODEC).getByteBuffer().array(), 0));
      return new RawBsonDocument(reply.bytes(), reply.offset(), reply.length());
    } catch (IOException lost) {
      throw new UncheckedIOException("no reply to " + Values.text(command), lost);
    }
  }

  /** Runs a command that must succeed. */
  BsonDocument require(String command) {
    return require(BsonDocument.parse(command));
  }

  BsonDocument require(BsonDocument command) {
    BsonDocument reply = send(command);
    assertThat(Answers.code(reply)).as("%s: %s", command, reply).isZero();
    return reply;
  }

  /** The documents of a command that must return a cursor. */
  List<BsonDocument> all(BsonDocument command) {
    return documents(withAllBatches(command, require(command)).getArray(Answers.RESULTS));
  }

  private static List<BsonDocument> documents(BsonArray values) {
    return values.stream().map(BsonValue::asDocument).toList();
  }

  /** The reply with {@link Answers#RESULTS} in place of its cursor, or the error of a batch. */
  BsonDocument withAllBatches(BsonDocument command, BsonDocument reply) {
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
   * Reads until a stream has run dry at or after that time; a busy server runs dry earlier too.
   *
   * @param events gets the events
   * @return the last reply, which is an error or has the cursor
   */
  BsonDocument readUpTo(BsonDocument stream, long time, BsonArray events) {
    BsonDocument reply = new BsonDocument("cursor", stream);
    BsonDocument cursor = stream;
    int pollsLeft = MAX_EMPTY_POLLS;
    boolean hasMore = true;
    while (hasMore && isOpen(cursor)) {
      reply = send(getMore(cursor).append("maxTimeMS", STREAM_WAIT_MILLIS));
      cursor = reply.getDocument("cursor", null);
      hasMore =
          cursor != null
              && (events.addAll(cursor.getArray("nextBatch"))
                  || (isOpen(cursor) && timeOf(cursor) < time && pollsLeft-- > 0));
    }
    return reply;
  }

  /** Opens a stream, reads it up to that time, and closes it. */
  List<BsonDocument> eventsUpTo(BsonDocument watch, long time) {
    BsonDocument stream = require(watch).getDocument("cursor");
    BsonArray events = stream.getArray("firstBatch");
    if (events.isEmpty()
        || events.getLast().asDocument().getTimestamp("clusterTime").getValue() < time) {
      stream = readUpTo(stream, time, events).getDocument("cursor");
    }
    kill(stream);
    return documents(events);
  }

  /** A token begins with one byte and a timestamp. */
  private static long timeOf(BsonDocument cursor) {
    String token = cursor.getDocument("postBatchResumeToken").getString("_data").getValue();
    return Long.parseUnsignedLong(token.substring(2, 18), 16);
  }

  void kill(BsonDocument cursor) {
    if (isOpen(cursor)) {
      require(
          new BsonDocument("killCursors", collection(cursor))
              .append("cursors", new BsonArray(List.of(cursor.get("id")))));
    }
  }

  static boolean isOpen(BsonDocument cursor) {
    return cursor.getInt64("id").getValue() != 0;
  }

  private static BsonDocument getMore(BsonDocument cursor) {
    return new BsonDocument("getMore", cursor.get("id")).append("collection", collection(cursor));
  }

  private static BsonString collection(BsonDocument cursor) {
    return new BsonString(cursor.getString("ns").getValue().split("\\.", 2)[1]);
  }

  @Override
  public void close() {
    line.close();
  }
}
