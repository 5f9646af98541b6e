// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver;

import io.tapdb.driver.internal.bson.CommandWriter;
import io.tapdb.driver.internal.bson.DocumentReader;
import io.tapdb.driver.internal.bson.Encoding;
import io.tapdb.driver.internal.bson.FieldList;
import io.tapdb.driver.internal.command.Batch;
import io.tapdb.driver.internal.command.BatchSource;
import io.tapdb.driver.internal.command.Operation;
import io.tapdb.driver.internal.stream.ChangeFeed;
import io.tapdb.driver.internal.stream.StreamPosition;
import io.tapdb.driver.internal.wire.Await;
import io.tapdb.driver.internal.wire.PendingCall;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonInt64;
import org.bson.BsonString;
import org.bson.BsonTimestamp;
import org.bson.BsonValue;
import org.bson.Document;
import org.bson.conversions.Bson;

/**
 * A request for the changes of a collection, a database or all databases, built step by step and
 * then opened as a {@link TapChangeStream}.
 *
 * <p>Prefer it to an aggregation with the stage {@code $changeStream}, which does not survive
 * failovers. The stages of the pipeline run on the server and may filter and reshape events, but
 * must keep their {@code _id}. The read concern must be {@code majority} or not set.
 *
 * <p>A stream starts with the next change, unless {@link #resumeAfter}, {@link #startAfter} or
 * {@link #startAtOperationTime} says otherwise. To continue after a restart of the program, store
 * {@link TapChangeStream#resumeToken} with the results.
 *
 * <p>Not thread-safe. It can be opened any number of times.
 *
 * @param <T> the type of the documents
 */
public final class TapWatch<T> {
  private final Scope scope;
  private final String collection;
  private final List<? extends Bson> pipeline;
  private final DocumentReader<T> reader;
  private FieldList ofStage = FieldList.EMPTY;
  private FieldList ofCommand = FieldList.EMPTY;
  private FieldList ofGetMore = FieldList.EMPTY;
  private int batchSize = -1;

  /** A request for a collection, or for the database itself if the collection is null. */
  TapWatch(
      Scope scope, String collection, List<? extends Bson> pipeline, DocumentReader<T> reader) {
    this.scope = scope;
    this.collection = collection;
    this.pipeline = List.copyOf(pipeline);
    this.reader = reader;
  }

  /** A request for all databases. */
  static TapWatch<Document> all(Scope admin, List<? extends Bson> pipeline) {
    return new TapWatch<>(admin, null, pipeline, DocumentReader.of(Encoding.DOCUMENT))
        .inStage("allChangesForCluster", BsonBoolean.TRUE);
  }

  private TapWatch<T> inStage(String name, BsonValue value) {
    ofStage = ofStage.with(name, value);
    return this;
  }

  private TapWatch<T> token(String name, Bson token) {
    ofStage = ofStage.withDocument(name, token);
    return this;
  }

  /**
   * Sets what {@link TapChange#fullDocument} is after an update: {@code updateLookup} is the
   * present document, {@code whenAvailable} and {@code required} the one that the update left. The
   * latter need a collection with {@code changeStreamPreAndPostImages}.
   */
  public TapWatch<T> fullDocument(String mode) {
    return inStage("fullDocument", new BsonString(mode));
  }

  /**
   * Asks for the document before the change: {@code whenAvailable} or {@code required}. The
   * collection needs {@code changeStreamPreAndPostImages}.
   */
  public TapWatch<T> fullDocumentBeforeChange(String mode) {
    return inStage("fullDocumentBeforeChange", new BsonString(mode));
  }

  /**
   * Has the set keep the place of this stream of a collection under a name, so that the next stream
   * of that name goes on there. Each event is delivered at least once: fetching a batch
   * acknowledges the previous one, and {@link TapChangeStream#acknowledge} what has been returned
   * so far.
   */
  public TapWatch<T> name(String reader) {
    return inStage("name", new BsonString(reader));
  }

  /** Continues after the place of a resume token; null has no effect. */
  public TapWatch<T> resumeAfter(Bson token) {
    return token("resumeAfter", token);
  }

  /**
   * As {@link #resumeAfter}, also after an event of the type {@code invalidate}, which ends a
   * stream.
   */
  public TapWatch<T> startAfter(Bson token) {
    return token("startAfter", token);
  }

  /** Starts with the first change at this time of the oplog or later. */
  public TapWatch<T> startAtOperationTime(BsonTimestamp time) {
    return inStage("startAtOperationTime", time);
  }

  /** Whether to include events such as {@code create}, {@code createIndexes} and {@code modify}. */
  public TapWatch<T> showExpandedEvents(boolean show) {
    return inStage("showExpandedEvents", BsonBoolean.valueOf(show));
  }

  /** Limits how long the server waits for events before it returns an empty batch. */
  public TapWatch<T> maxAwaitTime(long amount, TimeUnit unit) {
    ofGetMore = ofGetMore.with("maxTimeMS", new BsonInt64(unit.toMillis(amount)));
    return this;
  }

  /** Sets the largest number of events per batch; by default the server decides. */
  public TapWatch<T> batchSize(int events) {
    if (events < 0) {
      throw new IllegalArgumentException("A batch cannot have " + events + " events.");
    }
    batchSize = events;
    ofGetMore = ofGetMore.with("batchSize", events == 0 ? null : new BsonInt64(events));
    return this;
  }

  /** Sets a comment that appears in the server's log. */
  public TapWatch<T> comment(String comment) {
    ofGetMore = ofGetMore.with("comment", new BsonString(comment));
    return field("comment", new BsonString(comment));
  }

  /** Adds a field to the command as it is, for options without a method here. */
  public TapWatch<T> field(String name, BsonValue value) {
    ofCommand = ofCommand.with(name, value);
    return this;
  }

  /** Opens the stream, which has to be closed. */
  public TapChangeStream<T> open() {
    Await.check();
    ChangeFeed feed = feed();
    return new TapChangeStream<>(
        feed, Await.on(feed.fetch(Function.identity())), reader, acknowledging());
  }

  /** Opens the stream without blocking. */
  public CompletableFuture<TapChangeStream<T>> openAsync() {
    ChangeFeed feed = feed();
    Consumer<BsonDocument> acknowledging = acknowledging();
    return feed.fetch(first -> new TapChangeStream<>(feed, first, reader, acknowledging));
  }

  /** Stores the place of a named reader; null if the stream has no name. */
  private Consumer<BsonDocument> acknowledging() {
    BsonValue name = ofStage.get("name");
    if (name == null) {
      return null;
    }
    return token -> {
      CommandWriter command = CommandWriter.on("ackReader", collection, 256);
      scope.run(
          scope.writing(command.value("name", name).document("resumeToken", token), reply -> true));
    };
  }

  private ChangeFeed feed() {
    BsonDocument options = new BsonDocument();
    for (int i = 0; i < ofStage.size(); i++) {
      options.append(ofStage.name(i), ofStage.get(ofStage.name(i)));
    }
    return new ChangeFeed(
        new StreamPosition(options), new Cursors(ofCommand, batchSize, ofGetMore));
  }

  /** The commands of one stream, which later changes of the request do not affect. */
  private final class Cursors implements ChangeFeed.Server {
    private final FieldList fields;
    private final int size;
    private final FieldList fieldsOfMore;

    Cursors(FieldList fields, int size, FieldList fieldsOfMore) {
      this.fields = fields;
      this.size = size;
      this.fieldsOfMore = fieldsOfMore;
    }

    @Override
    public PendingCall<Batch> open(BsonDocument options) {
      List<Bson> stages = new ArrayList<>();
      stages.add(new BsonDocument("$changeStream", options));
      stages.addAll(pipeline);
      TapAggregate<T> aggregate = new TapAggregate<>(scope, collection, stages, reader);
      Operation<Batch> opening = scope.reading(aggregate.command(fields, size), Batch::of);
      return scope.dispatcher().sendUnbounded(opening.request(), opening.reader());
    }

    @Override
    public BatchSource continuing(Batch first) {
      return scope.continuing(first, fieldsOfMore);
    }
  }
}
