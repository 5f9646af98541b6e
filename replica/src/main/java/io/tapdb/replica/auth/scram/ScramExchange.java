// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.auth.scram;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.ongres.scram.common.ScramFunctions;
import io.tapdb.document.TapdbException;
import java.security.MessageDigest;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/**
 * The server's side of one SCRAM exchange: {@link #begin}, {@link #challenge}, {@link #verify}, by
 * one thread at a time. Malformed messages throw a {@link TapdbException} that does not quote them.
 */
public final class ScramExchange {
  private static final Pattern PRINTABLE = Pattern.compile("[!-~]+");

  private final Scram scram;
  private final String header;
  private final String bare;
  private final String user;
  private String nonce;
  private String challenge;

  private ScramExchange(Scram scram, String header, String bare, String user, String nonce) {
    this.scram = scram;
    this.header = header;
    this.bare = bare;
    this.user = user;
    this.nonce = nonce;
  }

  /** Reads the client's first message. */
  public static ScramExchange begin(Scram scram, String clientFirst) {
    String[] attributes = clientFirst.split(",", -1);
    // y: the client could bind the channel, and has seen that this server cannot
    if (!attributes[0].equals("n") && !attributes[0].equals("y")) {
      throw ScramText.malformed("channel binding is not supported");
    }
    String name = ScramText.attribute(attributes, 2, 'n');
    String nonce = ScramText.attribute(attributes, 3, 'r');
    if (!attributes[1].isEmpty() && !attributes[1].equals("a=" + name)) {
      throw ScramText.malformed("a user cannot act as another one");
    }
    if (name.isEmpty() || !PRINTABLE.matcher(nonce).matches()) {
      throw ScramText.malformed("the name or the nonce is empty, or the nonce is not printable");
    }
    String header = attributes[0] + "," + attributes[1] + ",";
    return new ScramExchange(
        scram, header, clientFirst.substring(header.length()), ScramText.unescape(name), nonce);
  }

  public Scram scram() {
    return scram;
  }

  /** Who the client claims to be. */
  public String user() {
    return user;
  }

  /** The server's first message. */
  public String challenge(Credential credential, RandomGenerator random) {
    return challenge(credential, ScramText.nonce(random));
  }

  String challenge(Credential credential, String serverNonce) {
    nonce += serverNonce;
    challenge =
        "r="
            + nonce
            + ",s="
            + ScramText.encode(credential.salt())
            + ",i="
            + credential.iterations();
    return challenge;
  }

  /**
   * Checks the client's proof.
   *
   * @param accepted the credentials of all passwords that count, with the salt of the challenge
   * @return the server's last message, or null if the proof fits none of them
   */
  public String verify(String clientFinal, List<Credential> accepted) {
    String[] attributes = clientFinal.split(",", -1);
    if (!ScramText.attribute(attributes, 0, 'c').equals(ScramText.encode(header.getBytes(UTF_8)))
        || !ScramText.attribute(attributes, 1, 'r').equals(nonce)) {
      throw ScramText.malformed("it does not continue this exchange");
    }
    byte[] proof = ScramText.decode(ScramText.attribute(attributes, attributes.length - 1, 'p'));
    if (proof.length != scram.keyBytes()) {
      throw ScramText.malformed("the proof has the wrong length");
    }
    String signed =
        bare + "," + challenge + "," + clientFinal.substring(0, clientFinal.lastIndexOf(','));
    for (Credential credential : accepted) {
      if (fits(proof, credential, signed)) {
        return "v="
            + ScramText.encode(
                ScramFunctions.serverSignature(scram.functions(), credential.serverKey(), signed));
      }
    }
    return null;
  }

  private boolean fits(byte[] proof, Credential credential, String signed) {
    byte[] signature =
        ScramFunctions.clientSignature(scram.functions(), credential.storedKey(), signed);
    // the proof is an exclusive or, so the same function gives the key back
    byte[] clientKey = ScramFunctions.clientProof(proof, signature);
    return MessageDigest.isEqual(
        ScramFunctions.storedKey(scram.functions(), clientKey), credential.storedKey());
  }
}
