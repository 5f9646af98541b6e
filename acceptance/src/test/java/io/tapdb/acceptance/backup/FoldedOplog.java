// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.driver.TapClient;
import io.tapdb.oplog.OpTime;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import org.bson.BsonDocument;
import org.bson.BsonTimestamp;
import org.bson.BsonValue;
import org.bson.Document;
import org.bson.RawBsonDocument;
import org.bson.codecs.BsonDocumentCodec;

/**
 * The state of {@link ChangingLoad}'s collections at an entry, computed from the oplog of the set
 * without any code of the engine.
 */
final class FoldedOplog {
  private final Map<String, Map<Integer, BsonDocument>> collections = new HashMap<>();
  private final TapClient client;
  private OpTime at = OpTime.NULL;

  FoldedOplog(TapClient client) {
    this.client = client;
  }

  /** Moves on to a later entry, which the set must have. */
  void advanceTo(OpTime entry) {
    assertThat(at).isLessThanOrEqualTo(entry);
    Document range =
        new Document("$gt", new BsonTimestamp(at.timestamp()))
            .append("$lte", new BsonTimestamp(entry.timestamp()));
    for (BsonDocument each :
        client
            .database("local")
            .collection("oplog.rs", new BsonDocumentCodec())
            .find(new Document("ts", range))) {
      apply(each);
      at = new OpTime(each.getTimestamp("ts").getValue(), each.getInt64("t").getValue());
    }
    assertThat(at).as("the set still has the last entry of the backup").isEqualTo(entry);
  }

  private void apply(BsonDocument entry) {
    BsonDocument object = entry.getDocument("o");
    Map<Integer, BsonDocument> documents = documents(entry.getString("ns").getValue());
    String op = entry.getString("op").getValue();
    if (op.equals("c") && object.containsKey("applyOps")) {
      object.getArray("applyOps").stream().map(BsonValue::asDocument).forEach(this::apply);
    } else if (entry.getString("ns").getValue().startsWith("test.") && !op.equals("c")) {
      int id = object.getInt32("_id").getValue();
      if (op.equals("d")) {
        documents.remove(id);
      } else {
        documents.put(id, object);
      }
    }
  }

  /** What {@code dbHash} has to say of each collection: the MD5 of its documents by {@code _id}. */
  Document hashes() throws NoSuchAlgorithmException {
    Document hashes = new Document();
    for (String name : ChangingLoad.COLLECTIONS) {
      MessageDigest md5 = MessageDigest.getInstance("MD5");
      for (BsonDocument each : documents("test." + name).values()) {
        md5.update(new RawBsonDocument(each, new BsonDocumentCodec()).getByteBuffer().asNIO());
      }
      hashes.append(name, HexFormat.of().formatHex(md5.digest()));
    }
    return hashes;
  }

  private Map<Integer, BsonDocument> documents(String namespace) {
    return collections.computeIfAbsent(namespace, any -> new TreeMap<>());
  }
}
