// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.Filters;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.perf.product.Batches;
import java.util.Iterator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.bson.BsonDocument;
import org.bson.RawBsonDocument;
import org.bson.conversions.Bson;

/**
 * A collection with its documents, which are the same on every side.
 *
 * @param indexes keys, as JSON, of the indexes that exist before the first document
 */
record Table(
    String collection,
    int size,
    Supplier<Iterator<RawBsonDocument>> documents,
    List<String> indexes)
    implements Data {
  private static final int BATCH = 1000;

  /** Writes the fields of a document after its {@code _id}. */
  @FunctionalInterface
  interface Fields {
    void write(DocWriter writer, int id, RandomGenerator random);
  }

  /** Documents with ids from 0, each of which is the seed of its document. */
  static Table of(String collection, int size, Fields fields, String... indexes) {
    return between(collection, 0, size, fields, indexes);
  }

  /** The same for a collection that has the ids before the first one already. */
  static Table between(String collection, int first, int size, Fields fields, String... indexes) {
    return new Table(
        collection,
        size,
        () -> IntStream.range(first, size).mapToObj(id -> document(id, fields)).iterator(),
        List.of(indexes));
  }

  static Table empty(String collection) {
    return of(collection, 0, (writer, id, random) -> {});
  }

  private static RawBsonDocument document(int id, Fields fields) {
    DocWriter writer = new DocWriter().put("_id", id);
    fields.write(writer, id, new SplittableRandom(id));
    return raw(writer);
  }

  /** Documents are encoded directly, so that the client takes little of the servers' processors. */
  static RawBsonDocument raw(DocWriter writer) {
    Doc document = writer.build();
    return new RawBsonDocument(document.bytes(), document.offset(), document.length());
  }

  /** A filter for one of the documents with ids from 0. */
  Bson any(RandomGenerator random) {
    return Filters.eq(random.nextInt(size));
  }

  @Override
  public void create(Side side) {
    create(side.database());
  }

  void create(MongoDatabase database) {
    database.createCollection(collection);
    MongoCollection<RawBsonDocument> created =
        database.getCollection(collection, RawBsonDocument.class);
    indexes.forEach(keys -> created.createIndex(BsonDocument.parse(keys)));
    Batches.insert(created, documents.get(), BATCH);
  }

  @Override
  public void drop(Side side) {
    side.collection(this).drop();
  }
}
