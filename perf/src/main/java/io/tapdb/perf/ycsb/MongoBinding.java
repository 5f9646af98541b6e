// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.ycsb;

import com.mongodb.WriteConcern;
import com.mongodb.client.FindIterable;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.MongoCursor;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Projections;
import com.mongodb.client.model.Sorts;
import com.mongodb.client.model.Updates;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.Vector;
import org.bson.BsonBinary;
import org.bson.codecs.configuration.CodecRegistries;
import org.bson.conversions.Bson;
import site.ycsb.ByteIterator;
import site.ycsb.DB;
import site.ycsb.Status;

/**
 * A YCSB binding for MongoDB's official driver: the same commands on the same rows as {@link
 * TapDbBinding}, with the same write concern. One instance serves all threads.
 */
final class MongoBinding extends DB {
  private final MongoClient client;

  MongoBinding(MongoClient client) {
    this.client = client;
  }

  private MongoCollection<Row> rows(String table) {
    return client
        .getDatabase(TapDbBinding.DATABASE)
        .getCollection(table, Row.class)
        .withCodecRegistry(
            CodecRegistries.fromRegistries(
                CodecRegistries.fromCodecs(new RowCodec()),
                com.mongodb.MongoClientSettings.getDefaultCodecRegistry()))
        .withWriteConcern(WriteConcern.W1.withJournal(true));
  }

  private static Bson byKey(String key) {
    return Filters.eq("_id", key);
  }

  private static FindIterable<Row> only(FindIterable<Row> find, Set<String> fields) {
    return fields == null ? find : find.projection(Projections.include(new ArrayList<>(fields)));
  }

  @Override
  public Status read(
      String table, String key, Set<String> fields, Map<String, ByteIterator> result) {
    Row row = only(rows(table).find(byKey(key)), fields).first();
    if (row == null) {
      throw new IllegalStateException("no row " + key);
    }
    result.putAll(row.fields());
    return Status.OK;
  }

  @Override
  @SuppressWarnings("NonApiType") // required by YCSB's types
  public Status scan(
      String table,
      String startKey,
      int count,
      Set<String> fields,
      Vector<HashMap<String, ByteIterator>> result) {
    FindIterable<Row> find =
        rows(table).find(Filters.gte("_id", startKey)).sort(Sorts.ascending("_id")).limit(count);
    result.ensureCapacity(count);
    try (MongoCursor<Row> cursor = only(find, fields).cursor()) {
      while (cursor.hasNext()) {
        result.add(cursor.next().fields());
      }
    }
    if (result.isEmpty()) {
      throw new IllegalStateException("no row from " + startKey + " on");
    }
    return Status.OK;
  }

  @Override
  public Status update(String table, String key, Map<String, ByteIterator> values) {
    List<Bson> sets = new ArrayList<>();
    values.forEach((field, value) -> sets.add(Updates.set(field, new BsonBinary(value.toArray()))));
    return TapDbBinding.one(
        rows(table).updateOne(byKey(key), Updates.combine(sets)).getMatchedCount(), key);
  }

  @Override
  public Status insert(String table, String key, Map<String, ByteIterator> values) {
    rows(table).insertOne(new Row(key, new HashMap<>(values)));
    return Status.OK;
  }

  @Override
  public Status delete(String table, String key) {
    return TapDbBinding.one(rows(table).deleteOne(byKey(key)).getDeletedCount(), key);
  }
}
