// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import com.mongodb.client.MongoCollection;
import java.util.random.RandomGenerator;
import org.bson.RawBsonDocument;

/** What a client does again and again. */
@FunctionalInterface
interface Operation {
  void run(MongoCollection<RawBsonDocument> collection, RandomGenerator random);
}
