// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver;

import io.tapdb.driver.internal.command.Change;
import io.tapdb.driver.internal.command.IndexSpecs;
import io.tapdb.driver.internal.command.InsertStatements;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.bson.BsonDocument;
import org.bson.Document;
import org.bson.conversions.Bson;

/**
 * A collection with methods that return futures and never block.
 *
 * <p>Callbacks attached to a future normally run on the thread that receives replies, so they must
 * be quick and must not wait for another command; use the {@code ...Async} methods of {@code
 * CompletableFuture} with an executor for anything else. Cancelling a future also stops the command
 * on the server. If the client already has {@code maxQueued} commands waiting, the future fails at
 * once.
 *
 * @param <T> the type of the documents
 */
public final class TapAsyncCollection<T> {
  private final CollectionCommands<T> commands;

  TapAsyncCollection(CollectionCommands<T> commands) {
    this.commands = commands;
  }

  /** Returns the collection name, without the database. */
  public String name() {
    return commands.name();
  }

  /** Inserts a document. */
  public CompletableFuture<TapWriteResult> insertOne(T document) {
    return insertOne(document, TapOptions.NONE);
  }

  /** Inserts a document. */
  public CompletableFuture<TapWriteResult> insertOne(T document, TapOptions options) {
    return commands.scope().send(commands.insertOne(document, options));
  }

  /** Inserts documents in order and stops at the first failure. */
  public CompletableFuture<TapWriteResult> insertMany(List<? extends T> documents) {
    return insertMany(documents, TapOptions.NONE);
  }

  /** Inserts documents; {@link TapOptions#ordered ordered(false)} continues after failures. */
  public CompletableFuture<TapWriteResult> insertMany(
      List<? extends T> documents, TapOptions options) {
    InsertStatements<T> inserts = new InsertStatements<>(commands.inserts(), documents);
    return commands.bulk(inserts, OptionRules.INSERT_MANY, options, false);
  }

  /** Starts a bulk write of mixed statements. */
  public TapBulk<T> bulk() {
    return new TapBulk<>(commands);
  }

  /** Creates a query for all documents. */
  public TapFind<T> find() {
    return find(new BsonDocument());
  }

  /** Creates a query for the documents that match the filter. */
  public TapFind<T> find(Bson filter) {
    return new TapFind<>(commands, filter);
  }

  /** Returns the first document that matches the filter, or null. */
  public CompletableFuture<T> findOne(Bson filter) {
    return find(filter).firstAsync();
  }

  /** Updates the first document that matches the filter. */
  public CompletableFuture<TapWriteResult> updateOne(Bson filter, Bson update) {
    return updateOne(filter, update, TapOptions.NONE);
  }

  /** Updates the first document that matches the filter. */
  public CompletableFuture<TapWriteResult> updateOne(Bson filter, Bson update, TapOptions options) {
    return update(OptionRules.UPDATE_ONE, filter, Change.operators(update), options);
  }

  /** Updates the first document that matches the filter with an aggregation pipeline. */
  public CompletableFuture<TapWriteResult> updateOne(
      Bson filter, List<? extends Bson> pipeline, TapOptions options) {
    return update(OptionRules.UPDATE_ONE, filter, Change.pipeline(pipeline), options);
  }

  /** Updates all documents that match the filter. */
  public CompletableFuture<TapWriteResult> updateMany(Bson filter, Bson update) {
    return updateMany(filter, update, TapOptions.NONE);
  }

  /** Updates all documents that match the filter. */
  public CompletableFuture<TapWriteResult> updateMany(
      Bson filter, Bson update, TapOptions options) {
    return update(OptionRules.UPDATE_MANY, filter, Change.operators(update), options);
  }

  /** Updates all documents that match the filter with an aggregation pipeline. */
  public CompletableFuture<TapWriteResult> updateMany(
      Bson filter, List<? extends Bson> pipeline, TapOptions options) {
    return update(OptionRules.UPDATE_MANY, filter, Change.pipeline(pipeline), options);
  }

  private CompletableFuture<TapWriteResult> update(
      OptionRules rules, Bson filter, Change change, TapOptions options) {
    return commands.scope().send(commands.update(rules, filter, change, options));
  }

  /** Replaces the first document that matches the filter. */
  public CompletableFuture<TapWriteResult> replaceOne(Bson filter, T replacement) {
    return replaceOne(filter, replacement, TapOptions.NONE);
  }

  /** Replaces the first document that matches the filter. */
  public CompletableFuture<TapWriteResult> replaceOne(
      Bson filter, T replacement, TapOptions options) {
    return commands.scope().send(commands.replaceOne(filter, replacement, options));
  }

  /** Deletes the first document that matches the filter. */
  public CompletableFuture<TapWriteResult> deleteOne(Bson filter) {
    return deleteOne(filter, TapOptions.NONE);
  }

  /** Deletes the first document that matches the filter. */
  public CompletableFuture<TapWriteResult> deleteOne(Bson filter, TapOptions options) {
    return commands.scope().send(commands.delete(filter, 1, options));
  }

  /** Deletes all documents that match the filter. */
  public CompletableFuture<TapWriteResult> deleteMany(Bson filter) {
    return deleteMany(filter, TapOptions.NONE);
  }

  /** Deletes all documents that match the filter. */
  public CompletableFuture<TapWriteResult> deleteMany(Bson filter, TapOptions options) {
    return commands.scope().send(commands.delete(filter, 0, options));
  }

  /**
   * Updates the first document that matches the filter and returns its old version, or null if none
   * matches.
   */
  public CompletableFuture<T> findOneAndUpdate(Bson filter, Bson update) {
    return findOneAndUpdate(filter, update, TapOptions.NONE);
  }

  /**
   * Updates the first document that matches the filter and returns the old version, or the new one
   * with {@link TapOptions#returnNew}.
   */
  public CompletableFuture<T> findOneAndUpdate(Bson filter, Bson update, TapOptions options) {
    return findAndModify(
        OptionRules.FIND_ONE_AND_UPDATE, filter, Change.operators(update), options);
  }

  /**
   * Updates the first document that matches the filter with an aggregation pipeline and returns the
   * old or new version.
   */
  public CompletableFuture<T> findOneAndUpdate(
      Bson filter, List<? extends Bson> pipeline, TapOptions options) {
    return findAndModify(
        OptionRules.FIND_ONE_AND_UPDATE, filter, Change.pipeline(pipeline), options);
  }

  /**
   * Replaces the first document that matches the filter and returns its old version, or null if
   * none matches.
   */
  public CompletableFuture<T> findOneAndReplace(Bson filter, T replacement) {
    return findOneAndReplace(filter, replacement, TapOptions.NONE);
  }

  /**
   * Replaces the first document that matches the filter and returns the old version, or the new one
   * with {@link TapOptions#returnNew}.
   */
  public CompletableFuture<T> findOneAndReplace(Bson filter, T replacement, TapOptions options) {
    Change change = Change.replacement(replacement, commands.codec());
    return findAndModify(OptionRules.FIND_ONE_AND_REPLACE, filter, change, options);
  }

  /** Deletes the first document that matches the filter and returns it, or null if none matches. */
  public CompletableFuture<T> findOneAndDelete(Bson filter) {
    return findOneAndDelete(filter, TapOptions.NONE);
  }

  /** Deletes the first document that matches the filter and returns it, or null if none matches. */
  public CompletableFuture<T> findOneAndDelete(Bson filter, TapOptions options) {
    return findAndModify(OptionRules.FIND_ONE_AND_DELETE, filter, null, options);
  }

  private CompletableFuture<T> findAndModify(
      OptionRules rules, Bson filter, Change change, TapOptions options) {
    return commands.scope().send(commands.findAndModify(rules, filter, change, options));
  }

  /** Creates an aggregation on this collection. */
  public TapAggregate<T> aggregate(List<? extends Bson> pipeline) {
    return new TapAggregate<>(commands.scope(), name(), pipeline, commands.reader());
  }

  /** Creates a request for the changes of this collection. */
  public TapWatch<T> watch() {
    return watch(List.of());
  }

  /** Creates a request for the changes of this collection, with stages for the events. */
  public TapWatch<T> watch(List<? extends Bson> pipeline) {
    return new TapWatch<>(commands.scope(), name(), pipeline, commands.reader());
  }

  /** Counts the documents that match the filter, exactly. */
  public CompletableFuture<Long> countDocuments(Bson filter) {
    return countDocuments(filter, TapOptions.NONE);
  }

  /** Counts the documents that match the filter, exactly. */
  public CompletableFuture<Long> countDocuments(Bson filter, TapOptions options) {
    return commands.scope().send(commands.countDocuments(filter, options));
  }

  /** Returns the number of documents from the collection's metadata, without reading them. */
  public CompletableFuture<Long> estimatedDocumentCount() {
    return commands.scope().send(commands.estimatedDocumentCount(TapOptions.NONE));
  }

  /** Returns the distinct values of a field in the documents that match the filter. */
  public <V> CompletableFuture<List<V>> distinct(String field, Bson filter, Class<V> type) {
    return distinct(field, filter, type, TapOptions.NONE);
  }

  /** Returns the distinct values of a field in the documents that match the filter. */
  public <V> CompletableFuture<List<V>> distinct(
      String field, Bson filter, Class<V> type, TapOptions options) {
    return commands.scope().send(commands.distinct(field, filter, type, options));
  }

  /** Creates an index on keys such as {@code {a: 1}} and returns its name. */
  public CompletableFuture<String> createIndex(Bson keys) {
    return createIndex(keys, new BsonDocument());
  }

  /** Creates an index with options such as {@code {unique: true}} and returns its name. */
  public CompletableFuture<String> createIndex(Bson keys, Bson options) {
    return commands.scope().send(commands.createIndex(keys, options));
  }

  /**
   * Creates indexes, each given as a document with {@code key} and options, and returns their
   * names.
   */
  public CompletableFuture<List<String>> createIndexes(List<? extends Bson> specs) {
    return commands.scope().send(commands.createIndexes(IndexSpecs.of(specs)));
  }

  /** Returns the indexes, each as a document. */
  public CompletableFuture<List<Document>> listIndexes() {
    return Listing.indexes(commands.scope(), name()).toListAsync();
  }

  /** Drops an index by name; {@code *} drops all except the one on {@code _id}. */
  public CompletableFuture<Void> dropIndex(String index) {
    return commands.scope().send(commands.dropIndex(index));
  }

  /** Drops an index by its keys. */
  public CompletableFuture<Void> dropIndex(Bson keys) {
    return commands.scope().send(commands.dropIndex(keys));
  }

  /** Drops all indexes except the one on {@code _id}. */
  public CompletableFuture<Void> dropIndexes() {
    return dropIndex("*");
  }

  /**
   * Creates the search index {@code default}, of the type {@code search}; its build may end later.
   */
  public CompletableFuture<String> createSearchIndex(Bson definition) {
    return createSearchIndex(CollectionCommands.DEFAULT_SEARCH_INDEX, definition);
  }

  /**
   * Creates a search index of the type {@code search} and returns its name; its build may end
   * later.
   */
  public CompletableFuture<String> createSearchIndex(String index, Bson definition) {
    return commands.scope().send(commands.createSearchIndex(index, definition));
  }

  /**
   * Creates search indexes and returns their names. Each is given as a document with a {@code
   * definition}, and may have a {@code name} and the {@code type} {@code search} or {@code
   * vectorSearch}.
   */
  public CompletableFuture<List<String>> createSearchIndexes(List<? extends Bson> models) {
    return commands.scope().send(commands.createSearchIndexes(models));
  }

  /** Returns the search indexes with their states, each as a document. */
  public CompletableFuture<List<Document>> listSearchIndexes() {
    return commands.listSearchIndexes().toListAsync();
  }

  /** Gives a search index another definition. The old one answers until the new one is built. */
  public CompletableFuture<Void> updateSearchIndex(String index, Bson definition) {
    return commands.scope().send(commands.updateSearchIndex(index, definition));
  }

  /** Drops a search index, unless the collection does not exist. */
  public CompletableFuture<Void> dropSearchIndex(String index) {
    return commands.scope().send(commands.dropSearchIndex(index));
  }

  /** Drops the collection if it exists. */
  public CompletableFuture<Void> drop() {
    return commands.scope().send(commands.drop());
  }
}
