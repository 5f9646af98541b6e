// SPDX-License-Identifier: Apache-2.0
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoCollection;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.logging.Level;
import java.util.logging.Logger;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.bson.Document;

/**
 * Logs in, writes and reads with a driver that opens its connections by OP_QUERY: {@code java
 * OldDriver.java URI CA_FILE}.
 */
public final class OldDriver {
  private static final Logger DRIVER_LOG = Logger.getLogger("org.mongodb.driver");

  private OldDriver() {}

  public static void main(String[] arguments) throws IOException, GeneralSecurityException {
    DRIVER_LOG.setLevel(Level.SEVERE);
    trust(Path.of(arguments[1]));
    try (MongoClient client = MongoClients.create(arguments[0])) {
      MongoCollection<Document> stock = client.getDatabase("shop").getCollection("old");
      Document written = new Document("item", "apple");
      stock.insertOne(written);
      Document read = stock.find(new Document("_id", written.get("_id"))).first();
      if (!written.equals(read)) {
        throw new AssertionError("wrote " + written + ", and read " + read);
      }
    }
  }

  private static void trust(Path caFile) throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
    store.load(null, null);
    try (InputStream pem = Files.newInputStream(caFile)) {
      store.setCertificateEntry(
          "ca", CertificateFactory.getInstance("X.509").generateCertificate(pem));
    }
    TrustManagerFactory trust =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(store);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, trust.getTrustManagers(), null);
    SSLContext.setDefault(context);
  }
}
