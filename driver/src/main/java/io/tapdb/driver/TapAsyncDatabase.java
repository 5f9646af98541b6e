// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver;

import io.tapdb.driver.internal.bson.Encoding;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.bson.BsonDocument;
import org.bson.Document;
import org.bson.codecs.Codec;
import org.bson.conversions.Bson;

/**
 * A database with methods that return futures; see {@link TapAsyncCollection} for how to use them.
 */
public final class TapAsyncDatabase {
  private final DatabaseCommands commands;

  TapAsyncDatabase(DatabaseCommands commands) {
    this.commands = commands;
  }

  /** Returns the database name. */
  public String name() {
    return commands.scope().database();
  }

  /** Returns a collection of {@link Document}s, which need not exist. */
  public TapAsyncCollection<Document> collection(String name) {
    return collection(name, Encoding.DOCUMENT);
  }

  /** Returns a collection whose documents are encoded and decoded by this codec. */
  public <T> TapAsyncCollection<T> collection(String name, Codec<T> codec) {
    return new TapAsyncCollection<>(CollectionCommands.of(commands.scope(), name, codec));
  }

  /**
   * Runs a command exactly as given, without adding read or write concern, and returns the whole
   * reply.
   */
  public CompletableFuture<Document> runCommand(Bson command) {
    return runCommand(command, Encoding.DOCUMENT);
  }

  /** Runs a command exactly as given and decodes the reply with this codec. */
  public <R> CompletableFuture<R> runCommand(Bson command, Codec<R> codec) {
    return commands.scope().send(commands.runCommand(command, codec));
  }

  /** Returns the names of all collections. */
  public CompletableFuture<List<String>> listCollectionNames() {
    return Listing.collectionNames(commands.scope())
        .toListAsync()
        .thenApply(DatabaseCommands::names);
  }

  /** Returns all collections, each as a document with its options. */
  public CompletableFuture<List<Document>> listCollections() {
    return Listing.collections(commands.scope()).toListAsync();
  }

  /** Creates a collection. */
  public CompletableFuture<Void> createCollection(String name) {
    return createCollection(name, new BsonDocument());
  }

  /** Creates a collection with options such as {@code {capped: true, size: 1000000}}. */
  public CompletableFuture<Void> createCollection(String name, Bson options) {
    return commands.scope().send(commands.createCollection(name, options));
  }

  /** Creates a read-only view: the result of a pipeline on a collection or on another view. */
  public CompletableFuture<Void> createView(
      String name, String source, List<? extends Bson> pipeline) {
    return createView(name, source, pipeline, new BsonDocument());
  }

  /** Creates a view with options such as {@code {collation: {locale: "de"}}}. */
  public CompletableFuture<Void> createView(
      String name, String source, List<? extends Bson> pipeline, Bson options) {
    return commands.scope().send(commands.createView(name, source, pipeline, options));
  }

  /** Creates an aggregation on the database itself, for stages such as {@code $currentOp}. */
  public TapAggregate<Document> aggregate(List<? extends Bson> pipeline) {
    return commands.aggregate(pipeline, Encoding.DOCUMENT);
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
  public CompletableFuture<Void> drop() {
    return commands.scope().send(commands.drop());
  }
}
