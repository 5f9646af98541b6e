// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver;

import io.tapdb.driver.internal.command.Change;
import io.tapdb.driver.internal.command.IndexSpecs;
import io.tapdb.driver.internal.command.InsertStatements;
import io.tapdb.driver.internal.wire.Await;
import java.util.List;
import org.bson.BsonDocument;
import org.bson.Document;
import org.bson.RawBsonDocument;
import org.bson.codecs.Codec;
import org.bson.codecs.RawBsonDocumentCodec;
import org.bson.conversions.Bson;

/**
 * A collection, with methods that block until the reply arrives; {@link #async} returns the
 * asynchronous counterpart.
 *
 * <p>Immutable and thread-safe. Inserted documents without an {@code _id} get a new {@code
 * ObjectId}, which is also set on the caller's object if the codec supports that.
 *
 * @param <T> the type of the documents
 */
public final class TapCollection<T> {
  private final CollectionCommands<T> commands;

  TapCollection(CollectionCommands<T> commands) {
    this.commands = commands;
  }

  /** Returns the collection name, without the database. */
  public String name() {
    return commands.name();
  }

  /** Returns this collection with asynchronous methods. */
  public TapAsyncCollection<T> async() {
    return new TapAsyncCollection<>(commands);
  }

  /** Returns this collection with another document type. */
  public <R> TapCollection<R> withCodec(Codec<R> codec) {
    return new TapCollection<>(commands.with(codec));
  }

  /**
   * Returns this collection with documents that stay encoded as BSON, which is the fastest form.
   */
  public TapCollection<RawBsonDocument> withRaw() {
    return withCodec(new RawBsonDocumentCodec());
  }

  /** Returns this collection with another default write concern. */
  public TapCollection<T> withWriteConcern(TapWriteConcern concern) {
    return new TapCollection<>(commands.with(commands.scope().concerns().with(concern)));
  }

  /** Returns this collection with another default read concern; null uses the server's default. */
  public TapCollection<T> withReadConcern(TapReadConcern concern) {
    return new TapCollection<>(commands.with(commands.scope().concerns().with(concern)));
  }

  /** Returns this collection with another default read preference. */
  public TapCollection<T> withReadPreference(TapReadPreference preference) {
    return new TapCollection<>(commands.with(commands.scope().concerns().with(preference)));
  }

  /** Returns this collection with its commands in a session. */
  public TapCollection<T> withSession(TapSession session) {
    return new TapCollection<>(commands.with(commands.scope().concerns().with(session)));
  }

  /** Inserts a document. */
  public TapWriteResult insertOne(T document) {
    return insertOne(document, TapOptions.NONE);
  }

  /** Inserts a document. */
  public TapWriteResult insertOne(T document, TapOptions options) {
    return commands.scope().run(commands.insertOne(document, options));
  }

  /** Inserts documents in order and stops at the first failure. */
  public TapWriteResult insertMany(List<? extends T> documents) {
    return insertMany(documents, TapOptions.NONE);
  }

  /** Inserts documents; {@link TapOptions#ordered ordered(false)} continues after failures. */
  public TapWriteResult insertMany(List<? extends T> documents, TapOptions options) {
    Await.check();
    InsertStatements<T> inserts = new InsertStatements<>(commands.inserts(), documents);
    return Await.on(commands.bulk(inserts, OptionRules.INSERT_MANY, options, true));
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
  public T findOne(Bson filter) {
    return find(filter).first();
  }

  /** Updates the first document that matches the filter. */
  public TapWriteResult updateOne(Bson filter, Bson update) {
    return updateOne(filter, update, TapOptions.NONE);
  }

  /** Updates the first document that matches the filter. */
  public TapWriteResult updateOne(Bson filter, Bson update, TapOptions options) {
    return update(OptionRules.UPDATE_ONE, filter, Change.operators(update), options);
  }

  /** Updates the first document that matches the filter with an aggregation pipeline. */
  public TapWriteResult updateOne(Bson filter, List<? extends Bson> pipeline, TapOptions options) {
    return update(OptionRules.UPDATE_ONE, filter, Change.pipeline(pipeline), options);
  }

  /** Updates all documents that match the filter. */
  public TapWriteResult updateMany(Bson filter, Bson update) {
    return updateMany(filter, update, TapOptions.NONE);
  }

  /** Updates all documents that match the filter. */
  public TapWriteResult updateMany(Bson filter, Bson update, TapOptions options) {
    return update(OptionRules.UPDATE_MANY, filter, Change.operators(update), options);
  }

  /** Updates all documents that match the filter with an aggregation pipeline. */
  public TapWriteResult updateMany(Bson filter, List<? extends Bson> pipeline, TapOptions options) {
    return update(OptionRules.UPDATE_MANY, filter, Change.pipeline(pipeline), options);
  }

  private TapWriteResult update(OptionRules rules, Bson filter, Change change, TapOptions options) {
    return commands.scope().run(commands.update(rules, filter, change, options));
  }

  /** Replaces the first document that matches the filter. */
  public TapWriteResult replaceOne(Bson filter, T replacement) {
    return replaceOne(filter, replacement, TapOptions.NONE);
  }

  /** Replaces the first document that matches the filter. */
  public TapWriteResult replaceOne(Bson filter, T replacement, TapOptions options) {
    return commands.scope().run(commands.replaceOne(filter, replacement, options));
  }

  /** Deletes the first document that matches the filter. */
  public TapWriteResult deleteOne(Bson filter) {
    return deleteOne(filter, TapOptions.NONE);
  }

  /** Deletes the first document that matches the filter. */
  public TapWriteResult deleteOne(Bson filter, TapOptions options) {
    return commands.scope().run(commands.delete(filter, 1, options));
  }

  /** Deletes all documents that match the filter. */
  public TapWriteResult deleteMany(Bson filter) {
    return deleteMany(filter, TapOptions.NONE);
  }

  /** Deletes all documents that match the filter. */
  public TapWriteResult deleteMany(Bson filter, TapOptions options) {
    return commands.scope().run(commands.delete(filter, 0, options));
  }

  /**
   * Updates the first document that matches the filter and returns its old version, or null if none
   * matches.
   */
  public T findOneAndUpdate(Bson filter, Bson update) {
    return findOneAndUpdate(filter, update, TapOptions.NONE);
  }

  /**
   * Updates the first document that matches the filter and returns the old version, or the new one
   * with {@link TapOptions#returnNew}.
   */
  public T findOneAndUpdate(Bson filter, Bson update, TapOptions options) {
    return findAndModify(
        OptionRules.FIND_ONE_AND_UPDATE, filter, Change.operators(update), options);
  }

  /**
   * Updates the first document that matches the filter with an aggregation pipeline and returns the
   * old or new version.
   */
  public T findOneAndUpdate(Bson filter, List<? extends Bson> pipeline, TapOptions options) {
    return findAndModify(
        OptionRules.FIND_ONE_AND_UPDATE, filter, Change.pipeline(pipeline), options);
  }

  /**
   * Replaces the first document that matches the filter and returns its old version, or null if
   * none matches.
   */
  public T findOneAndReplace(Bson filter, T replacement) {
    return findOneAndReplace(filter, replacement, TapOptions.NONE);
  }

  /**
   * Replaces the first document that matches the filter and returns the old version, or the new one
   * with {@link TapOptions#returnNew}.
   */
  public T findOneAndReplace(Bson filter, T replacement, TapOptions options) {
    Change change = Change.replacement(replacement, commands.codec());
    return findAndModify(OptionRules.FIND_ONE_AND_REPLACE, filter, change, options);
  }

  /** Deletes the first document that matches the filter and returns it, or null if none matches. */
  public T findOneAndDelete(Bson filter) {
    return findOneAndDelete(filter, TapOptions.NONE);
  }

  /** Deletes the first document that matches the filter and returns it, or null if none matches. */
  public T findOneAndDelete(Bson filter, TapOptions options) {
    return findAndModify(OptionRules.FIND_ONE_AND_DELETE, filter, null, options);
  }

  private T findAndModify(OptionRules rules, Bson filter, Change change, TapOptions options) {
    return commands.scope().run(commands.findAndModify(rules, filter, change, options));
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
  public long countDocuments(Bson filter) {
    return countDocuments(filter, TapOptions.NONE);
  }

  /** Counts the documents that match the filter, exactly. */
  public long countDocuments(Bson filter, TapOptions options) {
    return commands.scope().run(commands.countDocuments(filter, options));
  }

  /** Returns the number of documents from the collection's metadata, without reading them. */
  public long estimatedDocumentCount() {
    return commands.scope().run(commands.estimatedDocumentCount(TapOptions.NONE));
  }

  /** Returns the distinct values of a field in the documents that match the filter. */
  public <V> List<V> distinct(String field, Bson filter, Class<V> type) {
    return distinct(field, filter, type, TapOptions.NONE);
  }

  /** Returns the distinct values of a field in the documents that match the filter. */
  public <V> List<V> distinct(String field, Bson filter, Class<V> type, TapOptions options) {
    return commands.scope().run(commands.distinct(field, filter, type, options));
  }

  /** Creates an index on keys such as {@code {a: 1}} and returns its name. */
  public String createIndex(Bson keys) {
    return createIndex(keys, new BsonDocument());
  }

  /** Creates an index with options such as {@code {unique: true}} and returns its name. */
  public String createIndex(Bson keys, Bson options) {
    return commands.scope().run(commands.createIndex(keys, options));
  }

  /**
   * Creates indexes, each given as a document with {@code key} and options, and returns their
   * names.
   */
  public List<String> createIndexes(List<? extends Bson> specs) {
    return commands.scope().run(commands.createIndexes(IndexSpecs.of(specs)));
  }

  /** Returns the indexes, each as a document. */
  public List<Document> listIndexes() {
    return Listing.indexes(commands.scope(), name()).toList();
  }

  /** Drops an index by name; {@code *} drops all except the one on {@code _id}. */
  public void dropIndex(String index) {
    commands.scope().run(commands.dropIndex(index));
  }

  /** Drops an index by its keys. */
  public void dropIndex(Bson keys) {
    commands.scope().run(commands.dropIndex(keys));
  }

  /** Drops all indexes except the one on {@code _id}. */
  public void dropIndexes() {
    dropIndex("*");
  }

  /**
   * Creates the search index {@code default}, of the type {@code search}; its build may end later.
   */
  public String createSearchIndex(Bson definition) {
    return createSearchIndex(CollectionCommands.DEFAULT_SEARCH_INDEX, definition);
  }

  /**
   * Creates a search index of the type {@code search} and returns its name; its build may end
   * later.
   */
  public String createSearchIndex(String index, Bson definition) {
    return commands.scope().run(commands.createSearchIndex(index, definition));
  }

  /**
   * Creates search indexes and returns their names. Each is given as a document with a {@code
   * definition}, and may have a {@code name} and the {@code type} {@code search} or {@code
   * vectorSearch}.
   */
  public List<String> createSearchIndexes(List<? extends Bson> models) {
    return commands.scope().run(commands.createSearchIndexes(models));
  }

  /** Returns the search indexes with their states, each as a document. */
  public List<Document> listSearchIndexes() {
    return commands.listSearchIndexes().toList();
  }

  /** Gives a search index another definition. The old one answers until the new one is built. */
  public void updateSearchIndex(String index, Bson definition) {
    commands.scope().run(commands.updateSearchIndex(index, definition));
  }

  /** Drops a search index, unless the collection does not exist. */
  public void dropSearchIndex(String index) {
    commands.scope().run(commands.dropSearchIndex(index));
  }

  /** Drops the collection if it exists. */
  public void drop() {
    commands.scope().run(commands.drop());
  }
}
