// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.query;

import io.tapdb.driver.TapClient;
import java.util.List;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonValue;
import org.bson.Document;
import org.bson.RawBsonDocument;
import org.bson.codecs.BsonDocumentCodec;

/** The documents on a node of TapDB. */
record NodeDatabase(TapClient client) implements Database {
  private static final int BATCH = 10_000;

  @Override
  public void insert(String collection, List<BsonDocument> documents) {
    client.database().collection(collection, new BsonDocumentCodec()).insertMany(documents);
  }

  @Override
  public void index() {
    var unused = client.database().collection("prices").createIndex(new Document("SecurityID", 1));
  }

  @Override
  public void dropIndex() {
    client.database().collection("prices").dropIndex("SecurityID_1");
  }

  @Override
  public void settle() {
    var unused = client.database("admin").runCommand(new Document("fsync", 1));
  }

  @Override
  public long ask(Question question, int security) {
    List<BsonDocument> pipeline =
        BsonArray.parse(question.pipeline(security)).stream().map(BsonValue::asDocument).toList();
    long sum = 0;
    for (RawBsonDocument row :
        client
            .database()
            .collection(question.collection())
            .withRaw()
            .aggregate(pipeline)
            .batchSize(BATCH)) {
      sum += row.getNumber(question.number()).longValue();
    }
    return sum;
  }
}
