// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.auth.scram;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import java.util.Arrays;

/** What is stored for a password: enough to verify a login, but not to make one. Immutable. */
public final class Credential {
  private final int iterations;
  private final byte[] salt;
  private final byte[] storedKey;
  private final byte[] serverKey;

  Credential(int iterations, byte[] salt, byte[] storedKey, byte[] serverKey) {
    this.iterations = iterations;
    this.salt = salt;
    this.storedKey = storedKey;
    this.serverKey = serverKey;
  }

  /**
   * A credential for a user that does not exist, which no password fits. Its salt looks random and
   * is the same whenever the name is asked for.
   *
   * @param secret known to the members of the set only
   */
  public static Credential madeUp(Scram scram, byte[] secret, String userId, int iterations) {
    byte[] digest = scram.hmac(secret, userId.getBytes(UTF_8));
    // a proof would have to hash to zeros
    byte[] unreachable = new byte[scram.keyBytes()];
    return new Credential(
        iterations, Arrays.copyOf(digest, scram.saltBytes()), unreachable, unreachable);
  }

  /**
   * Reads the stored form.
   *
   * @throws TapdbException if it is malformed
   */
  public static Credential parse(Scram scram, Doc stored) {
    Value count = stored.get("iterationCount");
    long iterations = count.isNumber() ? Numbers.toLong(count) : 0;
    byte[] salt = decode(stored.get("salt"));
    byte[] storedKey = decode(stored.get("storedKey"));
    byte[] serverKey = decode(stored.get("serverKey"));
    if (iterations < 1
        || iterations > Integer.MAX_VALUE
        || salt.length == 0
        || storedKey.length != scram.keyBytes()
        || serverKey.length != scram.keyBytes()) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE, "the credentials for " + scram.mechanism() + " are malformed");
    }
    return new Credential((int) iterations, salt, storedKey, serverKey);
  }

  private static byte[] decode(Value text) {
    return text.isString() ? ScramText.decode(text.string()) : new byte[0];
  }

  /** The stored form. */
  public Doc toDoc() {
    return new DocWriter(256)
        .put("iterationCount", iterations)
        .put("salt", ScramText.encode(salt))
        .put("storedKey", ScramText.encode(storedKey))
        .put("serverKey", ScramText.encode(serverKey))
        .build();
  }

  int iterations() {
    return iterations;
  }

  byte[] salt() {
    return salt;
  }

  byte[] storedKey() {
    return storedKey;
  }

  byte[] serverKey() {
    return serverKey;
  }
}
