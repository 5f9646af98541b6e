// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import com.mongodb.client.ClientSession;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoCollection;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Updates;
import io.tapdb.document.bson.DocWriter;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import org.bson.RawBsonDocument;
import org.bson.conversions.Bson;

/** One thread's writes of many kinds to a range of ids, of which it keeps only the newest. */
final class MixedWriter {
  private static final int BATCH = 100;
  private static final int SINGLE_WRITES = 4;

  private final MongoClient client;
  private final MongoCollection<RawBsonDocument> documents;
  private final RandomGenerator random;
  private final long kept;
  private long oldest;
  private long next;

  MixedWriter(
      MongoClient client, MongoCollection<RawBsonDocument> documents, int number, long kept) {
    this.client = client;
    this.documents = documents;
    this.kept = kept;
    random = new SplittableRandom(number);
    oldest = (long) number << 40;
    next = oldest;
  }

  /**
   * Sends each kind of write, and reads that fill the cache. Returns how many documents it wrote.
   */
  long round() {
    documents.insertMany(LongStream.range(next, next + BATCH).mapToObj(this::document).toList());
    next += BATCH;
    long written = BATCH;
    for (int i = 0; i < SINGLE_WRITES; i++) {
      written +=
          documents.updateOne(any(), Updates.set("f0", Documents.text(random))).getModifiedCount();
      documents.find(any()).first();
    }
    long first = random.nextLong(oldest, next);
    written +=
        documents
            .updateMany(between(first, first + BATCH), Updates.inc("rank", 1))
            .getModifiedCount();
    try (ClientSession session = client.startSession()) {
      written +=
          session.withTransaction(
              () ->
                  documents.updateOne(session, any(), Updates.inc("key", 1)).getModifiedCount()
                      + documents.deleteOne(session, any()).getDeletedCount());
    }
    if (next - oldest > kept) {
      written += documents.deleteMany(between(oldest, next - kept)).getDeletedCount();
      oldest = next - kept;
    }
    return written;
  }

  private RawBsonDocument document(long id) {
    DocWriter writer = new DocWriter().put("_id", id);
    Documents.write(writer, random.nextInt(), random);
    return Table.raw(writer);
  }

  private Bson any() {
    return Filters.eq(random.nextLong(oldest, next));
  }

  private static Bson between(long from, long to) {
    return Filters.and(Filters.gte("_id", from), Filters.lt("_id", to));
  }
}
