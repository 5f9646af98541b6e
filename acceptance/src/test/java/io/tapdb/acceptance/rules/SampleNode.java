// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.rules;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.mongodb.ConnectionString;
import com.mongodb.MongoClientSettings;
import com.mongodb.MongoCommandException;
import com.mongodb.client.ClientSession;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import io.tapdb.harness.node.NodeUnderTest;
import io.tapdb.harness.set.TestCluster;
import io.tapdb.testkit.TestCa;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;
import javax.net.ssl.SSLContext;
import org.bson.BsonBinary;
import org.bson.BsonDocument;
import org.bson.BsonValue;

/**
 * A set of one member on which the samples of {@code docs/reference/compatibility.md} run. It has
 * all that a supported command needs to succeed, so that an error means that a sample is
 * unsupported.
 */
final class SampleNode implements AutoCloseable {
  private static final String CLIENT_SUBJECT = "CN=client,O=Samples";
  private static final String SCRAM_FIRST = "n=login,r=nonce";

  /** These commands change who is logged in, so they have a connection of their own. */
  private static final Set<String> OF_LOGINS =
      Set.of("saslStart", "saslContinue", "authenticate", "createAccessToken", "logout");

  private static final List<String> CONTENT =
      List.of(
          "{insert: 'c', documents: [{_id: 1, n: 1, s: 'a', a: [1, 2], o: {}}, {_id: 2, n: 2}]}",
          "{createIndexes: 'c', indexes: [{key: {s: 'text'}, name: 's'}, {key: {g: '2d'}, name: 'g'}]}",
          "{insert: 'd', documents: [{_id: 1, n: 1, l: [1]}]}",
          "{insert: 'r', documents: [{_id: 1}]}",
          "{create: 'i', clusteredIndex: {key: {_id: 1}, unique: true, name: 'i16'}}",
          "{insert: 'i', documents: [{_id: 1, n: 1, a: [1, 2]}]}",
          "{create: 'capped', capped: true, size: 4096}",
          "{create: 'linked', mirror: 'c'}",
          "{insert: 'c', documents: [{_id: 1}], $db: 'other'}",
          "{createUser: 'login', pwd: 'secret', roles: [], $db: 'admin'}",
          "{createUser: '" + CLIENT_SUBJECT + "', roles: [], $db: '$external'}");

  private final NodeUnderTest node;
  private final MongoClient client;
  private final ClientSession session;
  private final MongoClient logins;

  SampleNode(Path directory) throws IOException {
    TestCa ca = TestCa.create(directory, "ca");
    node =
        NodeUnderTest.start(
            directory.resolve("data"),
            "--replSet=rs0",
            "--oplogSize=64",
            "--javascript",
            "--setParameter=clusterReplicationSlaveNum=1",
            "--auditDestination=file",
            "--auditPath=" + directory.resolve("audit.log"),
            "--tlsMode=allowTLS",
            "--tlsCAFile=" + ca.file(),
            "--tlsCertificateKeyFile=" + ca.issue("node", "CN=node,O=Nodes").file());
    String host = "127.0.0.1:" + node.port();
    String uri = "mongodb://" + host + "/?directConnection=true&maxPoolSize=1";
    client = MongoClients.create(uri);
    SSLContext tls = ca.clientContext(ca.issue("client", CLIENT_SUBJECT));
    logins =
        MongoClients.create(
            MongoClientSettings.builder()
                .applyConnectionString(new ConnectionString(uri))
                .applyToSslSettings(ssl -> ssl.enabled(true).context(tls))
                .build());
    session = client.startSession();
  }

  /** Initiates the set, and creates the collections and users that the samples name. */
  void fill() {
    String member = "{_id: 0, host: '127.0.0.1:" + node.port() + "'}";
    run("{replSetInitiate: {_id: 'rs0', members: [" + member + "]}, $db: 'admin'}");
    TestCluster.await(
        "a primary", () -> run("{hello: 1}").getBoolean("isWritablePrimary").getValue());
    CONTENT.forEach(this::run);
  }

  /** Runs a sample with what it needs, and returns {@code yes} or {@code error CODE}. */
  String state(BsonDocument sample) {
    prepare(sample);
    try {
      BsonDocument reply = run(sample);
      return reply.containsKey("writeErrors")
          ? "error " + reply.getArray("writeErrors").get(0).asDocument().getInt32("code").getValue()
          : "yes";
    } catch (MongoCommandException refused) {
      return "error " + refused.getErrorCode();
    } finally {
      if (session.hasActiveTransaction()) {
        // the sample has ended it on the node; the driver does not know that
        session.abortTransaction();
      }
    }
  }

  /** Runs a command on the database in its {@code $db}, or on {@code test}. */
  BsonDocument run(String json) {
    return run(BsonDocument.parse(json));
  }

  private BsonDocument run(BsonDocument command) {
    BsonValue named = command.remove("$db");
    String database = named == null ? "test" : named.asString().getValue();
    return OF_LOGINS.contains(command.getFirstKey())
        ? logins.getDatabase(database).runCommand(command, BsonDocument.class)
        : client.getDatabase(database).runCommand(session, command, BsonDocument.class);
  }

  /** Creates what a command works on, and fills in the fields that the page gives in capitals. */
  private void prepare(BsonDocument command) {
    switch (command.getFirstKey()) {
      case "getMore" ->
          command.put("getMore", run("{find: 'c', batchSize: 1}").getDocument("cursor").get("id"));
      case "commitTransaction", "abortTransaction" -> {
        session.startTransaction();
        run("{insert: 'd', documents: [{}]}");
      }
      case "saslStart" -> command.put("payload", binary("n,," + SCRAM_FIRST));
      case "saslContinue" -> command.put("payload", binary(scramProof()));
      case "ackReader" -> command.put("resumeToken", resumeToken());
      case "runJob" ->
          run(
              "{insert: 'jobs', $db: 'config', documents: [{_id: 'job', at: '00:00',"
                  + " run: {cloneCollection: 'test.byJob', from: 'test.c', drop: true}}]}");
      default -> {}
    }
  }

  private BsonValue resumeToken() {
    return run("{aggregate: 'c', pipeline: [{$changeStream: {}}], cursor: {}}")
        .getDocument("cursor")
        .get("postBatchResumeToken");
  }

  /** Begins a SCRAM-SHA-256 conversation, and returns the client's final message (RFC 5802). */
  private String scramProof() {
    BsonDocument start =
        BsonDocument.parse("{saslStart: 1, mechanism: 'SCRAM-SHA-256', $db: 'admin'}")
            .append("options", BsonDocument.parse("{skipEmptyExchange: true}"));
    prepare(start);
    String challenge = new String(run(start).getBinary("payload").getData(), UTF_8);
    String[] fields = challenge.split(",", -1);
    byte[] salt = Base64.getDecoder().decode(fields[1].substring(2));
    int iterations = Integer.parseInt(fields[2].substring(2));
    String answer = "c=biws," + fields[0];
    try {
      byte[] salted =
          SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
              .generateSecret(new PBEKeySpec("secret".toCharArray(), salt, iterations, 256))
              .getEncoded();
      byte[] key = hmac(salted, "Client Key");
      byte[] stored = MessageDigest.getInstance("SHA-256").digest(key);
      byte[] proof = hmac(stored, String.join(",", SCRAM_FIRST, challenge, answer));
      for (int i = 0; i < proof.length; i++) {
        proof[i] ^= key[i];
      }
      return answer + ",p=" + Base64.getEncoder().encodeToString(proof);
    } catch (GeneralSecurityException missing) {
      throw new AssertionError(missing);
    }
  }

  private static byte[] hmac(byte[] key, String text) throws GeneralSecurityException {
    Mac mac = Mac.getInstance("HmacSHA256");
    mac.init(new SecretKeySpec(key, "HmacSHA256"));
    return mac.doFinal(text.getBytes(UTF_8));
  }

  private static BsonBinary binary(String text) {
    return new BsonBinary(text.getBytes(UTF_8));
  }

  @Override
  public void close() {
    session.close();
    client.close();
    logins.close();
    node.close();
  }
}
