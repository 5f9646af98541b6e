// SPDX-License-Identifier: Apache-2.0
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import java.util.List;
import org.bson.Document;

/** Writes and reads a document with each compressor of the wire protocol, on the node at a URI. */
final class CompressingClient {
  private CompressingClient() {}

  public static void main(String[] arguments) {
    String uri = arguments[0] + "&compressors=";
    for (String compressor : List.of("zstd", "snappy", "zlib")) {
      try (MongoClient client = MongoClients.create(uri + compressor)) {
        Document hello = new Document("hello", 1).append("compression", List.of(compressor));
        Object offered = client.getDatabase("wire").runCommand(hello).get("compression");
        MongoCollection<Document> texts = client.getDatabase("wire").getCollection(compressor);
        Document text = new Document("_id", 1).append("text", compressor.repeat(10_000));
        texts.insertOne(text);
        if (!List.of(compressor).equals(offered) || !text.equals(texts.find().first())) {
          throw new AssertionError(compressor + " does not work; the node offers " + offered);
        }
      }
    }
  }
}
