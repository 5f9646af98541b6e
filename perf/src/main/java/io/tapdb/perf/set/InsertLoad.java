// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.set;

import io.tapdb.driver.TapAsyncCollection;
import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapWriteConcern;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.bson.Document;
import org.bson.types.Binary;

/** Inserts documents of 1 KiB, of which about half is compressible. */
final class InsertLoad {
  private static final int DOCUMENT_BYTES = 1024;

  /** Bytes that a document adds to its payload: field names, id, lengths. */
  private static final int ENVELOPE_BYTES = 36;

  private final TapAsyncCollection<Document> collection;
  private final AtomicLong inserted = new AtomicLong();
  private final Binary payload = new Binary(payload());

  InsertLoad(TapClient client, TapWriteConcern concern, String name) {
    this.collection = client.withWriteConcern(concern).database("test").async().collection(name);
  }

  /** The bytes that every document has next to its id. */
  static byte[] payload() {
    byte[] bytes = new byte[DOCUMENT_BYTES - ENVELOPE_BYTES];
    byte[] random = new byte[bytes.length / 2];
    new Random(DOCUMENT_BYTES).nextBytes(random);
    System.arraycopy(random, 0, bytes, 0, random.length);
    return bytes;
  }

  /** A document with a new id. */
  Document next() {
    return new Document("_id", inserted.incrementAndGet()).append("payload", payload);
  }

  CompletableFuture<?> insert() {
    return collection.insertOne(next());
  }

  /** Inserts so many with one command. */
  CompletableFuture<?> insert(int count) {
    return collection.insertMany(Stream.generate(this::next).limit(count).toList());
  }
}
