// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate.side;

import static io.tapdb.tools.migrate.side.Bsons.elements;
import static io.tapdb.tools.migrate.side.Bsons.number;
import static io.tapdb.tools.migrate.side.Bsons.part;
import static io.tapdb.tools.migrate.side.Bsons.text;
import static io.tapdb.tools.migrate.side.Session.raw;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import com.mongodb.CursorType;
import com.mongodb.MongoException;
import com.mongodb.ReadConcern;
import com.mongodb.ReadConcernLevel;
import com.mongodb.client.AggregateIterable;
import com.mongodb.client.ClientSession;
import com.mongodb.client.FindIterable;
import com.mongodb.client.MongoCursor;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.MongoIterable;
import com.mongodb.client.cursor.TimeoutMode;
import io.tapdb.document.bson.Doc;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.bson.BsonTimestamp;
import org.bson.RawBsonDocument;

/**
 * The results of a {@code find}, an {@code aggregate} or a {@code listCollections}, batch by batch
 * and undecoded. The driver keeps the cursor: it retries the first request, stays with the server
 * that has answered, and applies {@code timeoutMS} to each batch.
 */
public final class Cursor implements AutoCloseable {
  /** How long a server waits for changes before it sends an empty batch. */
  private static final long AWAIT_MILLIS = 100;

  private final Session session;
  private final String database;
  private final Doc command;
  private MongoCursor<RawBsonDocument> results;
  private String token = "";

  /** The command is sent for the first batch. Closing the cursor closes the session. */
  public Cursor(Session session, String database, Doc command) {
    this.session = session;
    this.database = database;
    this.command = command;
  }

  public boolean hasMore() {
    return results == null || results.getServerCursor() != null;
  }

  /** The next batch as the server has sent it, so that nothing that was read waits here. */
  public List<Doc> next() {
    List<Doc> batch = new ArrayList<>();
    try {
      results = results == null ? request().cursor() : results;
      RawBsonDocument each = results.tryNext();
      while (each != null) {
        batch.add(Session.bytes(each));
        each = results.available() > 0 ? results.next() : null;
      }
      token = Replies.RESUME_TOKEN.get();
      return batch;
    } catch (MongoException thrown) {
      throw Failure.of(session.describe(database, command), thrown);
    }
  }

  /** The data of the resume token behind the last batch of a change stream. */
  public String token() {
    return token;
  }

  private MongoIterable<RawBsonDocument> request() {
    ClientSession own = session.driver();
    MongoDatabase from = session.database(database, command);
    if (command.has("readConcern")) {
      from =
          from.withReadConcern(
              new ReadConcern(ReadConcernLevel.fromString(text(command, "readConcern", "level"))));
      long after = number(command, "readConcern", "afterClusterTime");
      own.advanceOperationTime(after == 0 ? null : new BsonTimestamp(after));
    }
    return switch (command.firstName()) {
      case "find" -> find(from, own);
      case "aggregate" -> aggregate(from, own);
      case "listCollections" ->
          from.listCollections(own, RawBsonDocument.class).filter(option("filter"));
      default -> throw new IllegalArgumentException("no cursor for " + command.firstName());
    };
  }

  private FindIterable<RawBsonDocument> find(MongoDatabase from, ClientSession own) {
    requireOnly("filter", "projection", "sort", "hint", "min", "max", "limit", "tailable");
    FindIterable<RawBsonDocument> find =
        from.getCollection(text(command, "find"), RawBsonDocument.class)
            .find(own, raw(part(command, "filter")))
            .projection(option("projection"))
            .sort(option("sort"))
            .hint(option("hint"))
            .min(option("min"))
            .max(option("max"))
            .limit((int) number(command, "limit"))
            .batchSize((int) number(command, "batchSize"));
    if (command.has("tailable")) {
      find.cursorType(CursorType.TailableAwait).maxAwaitTime(AWAIT_MILLIS, MILLISECONDS);
    }
    return from.getTimeout(MILLISECONDS) == null ? find : find.timeoutMode(TimeoutMode.ITERATION);
  }

  private AggregateIterable<RawBsonDocument> aggregate(MongoDatabase from, ClientSession own) {
    requireOnly("pipeline", "hint", "allowDiskUse", "cursor", "tailable");
    List<RawBsonDocument> stages = elements(command, "pipeline", each -> raw(each.doc()));
    String collection = text(command, "aggregate");
    AggregateIterable<RawBsonDocument> aggregate =
        collection.isEmpty()
            ? from.aggregate(own, stages, RawBsonDocument.class)
            : from.getCollection(collection, RawBsonDocument.class).aggregate(own, stages);
    aggregate.hint(option("hint")).allowDiskUse(command.has("allowDiskUse") ? true : null);
    if (command.has("tailable")) {
      aggregate
          .batchSize((int) number(command, "batchSize"))
          .maxAwaitTime(AWAIT_MILLIS, MILLISECONDS);
    }
    return from.getTimeout(MILLISECONDS) == null
        ? aggregate
        : aggregate.timeoutMode(TimeoutMode.ITERATION);
  }

  /** An option that the driver is not given must not be lost in silence. */
  private void requireOnly(String... options) {
    Doc unknown = command.without(command.firstName(), "readConcern", "batchSize").without(options);
    if (!unknown.isEmpty()) {
      throw new IllegalArgumentException("a cursor has no option " + unknown.firstName());
    }
  }

  private RawBsonDocument option(String name) {
    return command.has(name) ? raw(command.get(name).doc()) : null;
  }

  /** Hands over all results, and closes. */
  public void drain(Consumer<Doc> reader) {
    try (this) {
      while (hasMore()) {
        next().forEach(reader);
      }
    }
  }

  @Override
  public void close() {
    try (session) {
      if (results != null) {
        results.close();
      }
    }
  }
}
