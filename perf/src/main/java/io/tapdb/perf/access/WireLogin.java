// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.UUID;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;
import org.bson.Document;
import org.bson.types.Binary;

/**
 * Logins with SCRAM-SHA-256 as MongoDB's drivers make them, each on a new connection. They cost the
 * client almost nothing, since its key is derived only once. For one thread.
 */
final class WireLogin {
  private static final String HMAC = "HmacSHA256";
  private static final String HEADER = "n,,";

  private final int port;
  private final String user;
  private final String password;
  private byte[] clientKey;

  WireLogin(int port, String user, String password) {
    this.port = port;
    this.user = user;
    this.password = password;
  }

  /** Connects, logs in and leaves. */
  void run() {
    try (MinimalWireClient client = new MinimalWireClient(port)) {
      String first = "n=" + user + ",r=" + UUID.randomUUID();
      Document started = client.run(hello(first)).get("speculativeAuthenticate", Document.class);
      String challenge = new String(started.get("payload", Binary.class).getData(), UTF_8);
      Document ended =
          client.run(
              new Document("saslContinue", 1)
                  .append("conversationId", started.get("conversationId"))
                  .append("payload", answer(first, challenge).getBytes(UTF_8))
                  .append("$db", "admin"));
      if (!ended.getBoolean("done", false)) {
        throw new IllegalStateException("a login was refused: " + ended.toJson());
      }
    } catch (IOException | GeneralSecurityException failed) {
      throw new IllegalStateException("a login failed", failed);
    }
  }

  private Document hello(String first) {
    Document start =
        new Document("saslStart", 1)
            .append("mechanism", "SCRAM-SHA-256")
            .append("payload", (HEADER + first).getBytes(UTF_8))
            .append("options", new Document("skipEmptyExchange", true))
            .append("db", "admin");
    return new Document("hello", 1)
        .append("saslSupportedMechs", "admin." + user)
        .append("speculativeAuthenticate", start)
        .append("$db", "admin");
  }

  /** The client's final message, for a challenge of the form {@code r=nonce,s=salt,i=rounds}. */
  private String answer(String first, String challenge) throws GeneralSecurityException {
    String[] parts = challenge.split(",", -1);
    if (clientKey == null) {
      byte[] salt = Base64.getDecoder().decode(parts[1].substring(2));
      int rounds = Integer.parseInt(parts[2].substring(2));
      byte[] salted =
          SecretKeyFactory.getInstance("PBKDF2With" + HMAC)
              .generateSecret(new PBEKeySpec(password.toCharArray(), salt, rounds, 256))
              .getEncoded();
      clientKey = sign(salted, "Client Key");
    }
    String last = "c=" + base64(HEADER.getBytes(UTF_8)) + "," + parts[0];
    byte[] storedKey = MessageDigest.getInstance("SHA-256").digest(clientKey);
    byte[] proof = sign(storedKey, String.join(",", first, challenge, last));
    for (int i = 0; i < proof.length; i++) {
      proof[i] ^= clientKey[i];
    }
    return last + ",p=" + base64(proof);
  }

  private static byte[] sign(byte[] key, String text) throws GeneralSecurityException {
    Mac mac = Mac.getInstance(HMAC);
    mac.init(new SecretKeySpec(key, HMAC));
    return mac.doFinal(text.getBytes(UTF_8));
  }

  private static String base64(byte[] bytes) {
    return Base64.getEncoder().encodeToString(bytes);
  }
}
