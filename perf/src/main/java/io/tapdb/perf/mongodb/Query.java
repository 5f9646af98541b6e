// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import com.mongodb.client.MongoCollection;
import io.tapdb.perf.product.Answer;
import java.util.List;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.bson.BsonDocument;
import org.bson.BsonValue;
import org.bson.RawBsonDocument;
import org.bson.conversions.Bson;

/** A read whose answer depends only on the data and on the random numbers. */
@FunctionalInterface
interface Query {
  Iterable<? extends BsonValue> ask(
      MongoCollection<RawBsonDocument> collection, RandomGenerator random);

  /** Reads the rows and drops them. */
  default void run(MongoCollection<RawBsonDocument> collection, RandomGenerator random) {
    ask(collection, random).forEach(row -> {});
  }

  default Answer answer(MongoCollection<RawBsonDocument> collection, RandomGenerator random) {
    return Answer.of(ask(collection, random));
  }

  /** The same query, of which the order of the rows is part of the answer. */
  static Query sorted(Query query) {
    return new Query() {
      @Override
      public Iterable<? extends BsonValue> ask(
          MongoCollection<RawBsonDocument> collection, RandomGenerator random) {
        return query.ask(collection, random);
      }

      @Override
      public Answer answer(MongoCollection<RawBsonDocument> collection, RandomGenerator random) {
        return Answer.inOrder(ask(collection, random));
      }
    };
  }

  /** Finds one document, and fails if there is none. */
  static Query one(Function<RandomGenerator, Bson> filter) {
    return (collection, random) -> List.of(collection.find(filter.apply(random)).first());
  }

  /** An aggregation, with its stages as JSON. */
  static Query pipeline(String... stages) {
    List<BsonDocument> parsed = Stream.of(stages).map(BsonDocument::parse).toList();
    return (collection, random) -> collection.aggregate(parsed);
  }

  static Query count(String filter) {
    return pipeline("{$match: " + filter + "}", "{$count: 'n'}");
  }
}
