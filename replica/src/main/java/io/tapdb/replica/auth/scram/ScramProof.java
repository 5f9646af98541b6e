// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.auth.scram;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.ongres.scram.common.ScramFunctions;
import io.tapdb.document.TapdbException;
import io.tapdb.replica.parameter.Parameters;
import java.security.MessageDigest;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/** The client's side of one SCRAM exchange: {@link #first}, {@link #answer}, {@link #isSigned}. */
public final class ScramProof {
  /** Fewer make passwords easy to guess. */
  private static final int MIN_ITERATIONS = 4096;

  private static final Pattern COUNT = Pattern.compile("\\d{1,9}");

  private final Scram scram;
  private final String nonce;
  private final String bare;
  private String expected;

  /** Gives the salted password for what the server asks. */
  public interface Salting {
    byte[] salted(int iterations, byte[] salt);
  }

  public ScramProof(Scram scram, String user, RandomGenerator random) {
    this(scram, user, ScramText.nonce(random));
  }

  ScramProof(Scram scram, String user, String nonce) {
    this.scram = scram;
    this.nonce = nonce;
    this.bare = "n=" + ScramText.escape(user) + ",r=" + nonce;
  }

  /** The client's first message. */
  public String first() {
    return "n,," + bare;
  }

  /**
   * The client's last message.
   *
   * @param secret see {@link Scram#secret}
   * @throws TapdbException if the challenge is malformed
   */
  public String answer(String challenge, String secret) {
    return answer(challenge, (iterations, salt) -> scram.salted(secret, iterations, salt));
  }

  /** The same for a client that remembers salted passwords. */
  public String answer(String challenge, Salting salting) {
    String[] attributes = challenge.split(",", -1);
    String both = ScramText.attribute(attributes, 0, 'r');
    byte[] salt = ScramText.decode(ScramText.attribute(attributes, 1, 's'));
    String count = ScramText.attribute(attributes, 2, 'i');
    int iterations = COUNT.matcher(count).matches() ? Integer.parseInt(count) : 0;
    if (!both.startsWith(nonce)
        || salt.length == 0
        || iterations < MIN_ITERATIONS
        || iterations > Parameters.MAX_SCRAM_ITERATIONS) {
      throw ScramText.malformed("the nonce, the salt or the iteration count is not acceptable");
    }
    byte[] salted = salting.salted(iterations, salt);
    byte[] clientKey = ScramFunctions.clientKey(scram.functions(), salted);
    String last = "c=biws,r=" + both;
    byte[] signed = (bare + "," + challenge + "," + last).getBytes(UTF_8);
    byte[] signature = scram.hmac(ScramFunctions.storedKey(scram.functions(), clientKey), signed);
    byte[] serverKey = ScramFunctions.serverKey(scram.functions(), salted);
    expected = "v=" + ScramText.encode(scram.hmac(serverKey, signed));
    return last + ",p=" + ScramText.encode(ScramFunctions.clientProof(clientKey, signature));
  }

  /** Whether the server's last message proves that it knows the password too. */
  public boolean isSigned(String serverFinal) {
    return expected != null
        && MessageDigest.isEqual(expected.getBytes(UTF_8), serverFinal.getBytes(UTF_8));
  }
}
