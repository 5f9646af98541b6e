// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver;

import io.tapdb.driver.internal.bson.Encoding;
import java.util.List;
import org.bson.BsonDocument;
import org.bson.Document;
import org.bson.codecs.Codec;
import org.bson.conversions.Bson;

/**
 * A database, with methods that block until the reply arrives; {@link #async} returns the
 * asynchronous counterpart.
 *
 * <p>Immutable and thread-safe.
 */
public final class TapDatabase {
  private final DatabaseCommands commands;

  TapDatabase(DatabaseCommands commands) {
    this.commands = commands;
  }

  /** Returns the database name. */
  public String name() {
    return commands.scope().database();
  }

  /** Returns this database with asynchronous methods. */
  public TapAsyncDatabase async() {
    return new TapAsyncDatabase(commands);
  }

  /** Returns this database with its commands in a session. */
  public TapDatabase withSession(TapSession session) {
    return new TapDatabase(commands.with(commands.scope().concerns().with(session)));
  }

  /** Returns this database with another default write concern. */
  public TapDatabase withWriteConcern(TapWriteConcern concern) {
    return new TapDatabase(commands.with(commands.scope().concerns().with(concern)));
  }

  /** Returns this database with another default read concern; null uses the server's default. */
  public TapDatabase withReadConcern(TapReadConcern concern) {
    return new TapDatabase(commands.with(commands.scope().concerns().with(concern)));
  }

  /** Returns this database with another default read preference. */
  public TapDatabase withReadPreference(TapReadPreference preference) {
    return new TapDatabase(commands.with(commands.scope().concerns().with(preference)));
  }

  /** Returns a collection of {@link Document}s, which need not exist. */
  public TapCollection<Document> collection(String name) {
    return collection(name, Encoding.DOCUMENT);
  }

  /** Returns a collection whose documents are encoded and decoded by this codec. */
  public <T> TapCollection<T> collection(String name, Codec<T> codec) {
    return new TapCollection<>(CollectionCommands.of(commands.scope(), name, codec));
  }

  /**
   * Runs a command exactly as given, without adding read or write concern, and returns the whole
   * reply.
   *
   * @throws TapCommandException if the command failed
   */
  public Document runCommand(Bson command) {
    return runCommand(command, Encoding.DOCUMENT);
  }

  /** Runs a command exactly as given and decodes the reply with this codec. */
  public <R> R runCommand(Bson command, Codec<R> codec) {
    return commands.scope().run(commands.runCommand(command, codec));
  }

  /** Returns the names of all collections. */
  public List<String> listCollectionNames() {
    return DatabaseCommands.names(Listing.collectionNames(commands.scope()).toList());
  }

  /** Returns all collections, each as a document with its options. */
  public List<Document> listCollections() {
    return Listing.collections(commands.scope()).toList();
  }

  /** Creates a collection. */
  public void createCollection(String name) {
    createCollection(name, new BsonDocument());
  }

  /** Creates a collection with options such as {@code {capped: true, size: 1000000}}. */
  public void createCollection(String name, Bson options) {
    commands.scope().run(commands.createCollection(name, options));
  }

  /** Creates a read-only view: the result of a pipeline on a collection or on another view. */
  public void createView(String name, String source, List<? extends Bson> pipeline) {
    createView(name, source, pipeline, new BsonDocument());
  }

  /** Creates a view with options such as {@code {collation: {locale: "de"}}}. */
  public void createView(String name, String source, List<? extends Bson> pipeline, Bson options) {
    commands.scope().run(commands.createView(name, source, pipeline, options));
  }

  /** Creates an aggregation on the database itself, for stages such as {@code $currentOp}. */
  public TapAggregate<Document> aggregate(List<? extends Bson> pipeline) {
    return aggregate(pipeline, Encoding.DOCUMENT);
  }

  /** Creates an aggregation on the database itself whose results are decoded with this codec. */
  public <T> TapAggregate<T> aggregate(List<? extends Bson> pipeline, Codec<T> codec) {
    return commands.aggregate(pipeline, codec);
  }

  /** Creates a request for the changes of all collections. */
  public TapWatch<Document> watch() {
    return watch(List.of());
  }

  /** Creates a request for the changes of all collections, with stages for the events. */
  public TapWatch<Document> watch(List<? extends Bson> pipeline) {
    return commands.watch(pipeline);
  }

  /** Drops the database with all its collections. */
  public void drop() {
    commands.scope().run(commands.drop());
  }
}
