// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver.fake;

import com.ongres.scram.common.ScramFunctions;
import com.ongres.scram.common.ScramMechanism;
import com.ongres.scram.common.StringPreparation;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.bson.BsonBinary;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;

/** Makes a {@link FakeServer} demand a login by SCRAM-SHA-256 of each stream that counts. */
public final class FakeLogins {
  private static final ScramMechanism HASH = ScramMechanism.SCRAM_SHA_256;
  private static final byte[] SALT = {1, 2, 3};

  private final Map<FakeSession, String> begun = new ConcurrentHashMap<>();
  private final Set<FakeSession> loggedIn = ConcurrentHashMap.newKeySet();
  private final byte[] salted;
  private volatile UnaryOperator<String> tampering = UnaryOperator.identity();
  private volatile boolean speculates;

  /** Accepts any user with this password. */
  public FakeLogins(FakeServer server, String password) {
    salted =
        ScramFunctions.saltedPassword(
            HASH, StringPreparation.SASL_PREPARATION, password.toCharArray(), SALT, 4096);
    server.hello("{saslSupportedMechs: ['SCRAM-SHA-1', 'SCRAM-SHA-256']}");
    server.on("saslStart", start -> start.reply(challenge(start.session(), start.document())));
    server.on("saslContinue", this::proof);
    server.on(
        "hello",
        hello -> {
          BsonDocument early = hello.document().getDocument("speculativeAuthenticate", null);
          if (speculates && early != null) {
            hello.reply(ok().append("speculativeAuthenticate", challenge(hello.session(), early)));
          } else {
            server.handle(hello);
          }
        });
    server.on(
        "count",
        count -> {
          if (loggedIn.contains(count.session())) {
            count.reply("{ok: 1, n: 7}");
          } else {
            count.fail(13, "Unauthorized", "log in first");
          }
        });
  }

  /** Accepts the first message in {@code hello} from now on. */
  public void speculate() {
    speculates = true;
  }

  /** Changes each of its SCRAM messages. */
  public void tamper(UnaryOperator<String> change) {
    tampering = change;
  }

  /** Number of streams that have logged in. */
  public int logins() {
    return loggedIn.size();
  }

  private BsonDocument challenge(FakeSession session, BsonDocument start) {
    String first = payloadOf(start).substring("n,,".length());
    String challenge = first.substring(first.indexOf(",r=") + 1) + "server,s=AQID,i=4096";
    begun.put(session, first + "," + challenge);
    return reply(challenge, false);
  }

  private void proof(FakeCommand command) {
    String[] parts = payloadOf(command.document()).split(",p=", 2);
    String signed = begun.remove(command.session()) + "," + parts[0];
    byte[] key = ScramFunctions.clientKey(HASH, salted);
    byte[] signature =
        ScramFunctions.clientSignature(HASH, ScramFunctions.storedKey(HASH, key), signed);
    byte[] given = Base64.getDecoder().decode(parts[1]);
    if (!Arrays.equals(given, ScramFunctions.clientProof(key, signature))) {
      command.fail(18, "AuthenticationFailed", "Authentication failed.");
      return;
    }
    loggedIn.add(command.session());
    byte[] own =
        ScramFunctions.serverSignature(HASH, ScramFunctions.serverKey(HASH, salted), signed);
    command.reply(reply("v=" + Base64.getEncoder().encodeToString(own), true));
  }

  private BsonDocument reply(String payload, boolean done) {
    byte[] bytes = tampering.apply(payload).getBytes(StandardCharsets.UTF_8);
    return ok().append("payload", new BsonBinary(bytes)).append("done", BsonBoolean.valueOf(done));
  }

  private static BsonDocument ok() {
    return BsonDocument.parse("{ok: 1, conversationId: 1}");
  }

  private static String payloadOf(BsonDocument command) {
    return new String(command.getBinary("payload").getData(), StandardCharsets.UTF_8);
  }
}
