// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver.internal.security;

import com.ongres.scram.common.ScramFunctions;
import com.ongres.scram.common.ScramMechanism;
import com.ongres.scram.common.ServerFirstMessage;
import com.ongres.scram.common.exception.ScramParseException;
import io.tapdb.driver.TapException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;

/**
 * The client's messages of one SCRAM exchange (RFC 5802).
 *
 * <p>The library's own client cannot be used: it applies SASLprep to user names, which this
 * protocol takes as they are.
 */
final class ScramExchange {
  /** With fewer, a false server could get a proof from which the password is cheap to guess. */
  private static final int MIN_ITERATIONS = 4096;

  /** The most that a node stores; with more, a false server could keep the client busy. */
  private static final int MAX_ITERATIONS = 10_000_000;

  private final Credential credential;
  private final Mechanism mechanism;
  private final ScramMechanism hash;
  private final String nonce;
  private final String firstBare;
  private String expectedLast;

  ScramExchange(Credential credential, Mechanism mechanism, String nonce) {
    this.credential = credential;
    this.mechanism = mechanism;
    this.hash =
        mechanism == Mechanism.SCRAM_SHA_1
            ? ScramMechanism.SCRAM_SHA_1
            : ScramMechanism.SCRAM_SHA_256;
    this.nonce = nonce;
    this.firstBare =
        "n=" + credential.user().replace("=", "=3D").replace(",", "=2C") + ",r=" + nonce;
  }

  Mechanism mechanism() {
    return mechanism;
  }

  /** The first message. */
  String first() {
    return "n,," + firstBare;
  }

  /** The answer to the server's first message; this may take some milliseconds. */
  String proof(String serverFirst) {
    ServerFirstMessage challenge = parse(serverFirst);
    Credential.Keys keys = credential.keys(hash, challenge.getSalt(), iterationsOf(challenge));
    String withoutProof = "c=biws,r=" + challenge.getNonce();
    String signed = firstBare + "," + serverFirst + "," + withoutProof;
    byte[] signature =
        ScramFunctions.clientSignature(hash, ScramFunctions.storedKey(hash, keys.client), signed);
    expectedLast = "v=" + base64(ScramFunctions.serverSignature(hash, keys.server, signed));
    return withoutProof + ",p=" + base64(ScramFunctions.clientProof(keys.client, signature));
  }

  private ServerFirstMessage parse(String serverFirst) {
    // the library only asserts that nonce, salt and iteration count are there
    if (serverFirst.split(",", -1).length < 3) {
      throw new TapException("The server's SCRAM challenge is incomplete.");
    }
    try {
      return ServerFirstMessage.parseFrom(serverFirst, nonce);
    } catch (ScramParseException | IllegalArgumentException malformed) {
      throw new TapException("The server's SCRAM challenge is invalid.", malformed);
    }
  }

  private static int iterationsOf(ServerFirstMessage challenge) {
    if (challenge.getIterationCount() < MIN_ITERATIONS) {
      throw new TapException(
          "The server asks for "
              + challenge.getIterationCount()
              + " SCRAM iterations; fewer than "
              + MIN_ITERATIONS
              + " are not safe.");
    }
    if (challenge.getIterationCount() > MAX_ITERATIONS) {
      throw new TapException(
          "The server asks for "
              + challenge.getIterationCount()
              + " SCRAM iterations; the driver computes at most "
              + MAX_ITERATIONS
              + ".");
    }
    return challenge.getIterationCount();
  }

  /** Checks the server's last message, which proves that it has the user's keys. */
  void verify(String serverLast) {
    if (!MessageDigest.isEqual(bytes(expectedLast), bytes(serverLast.split(",", 2)[0]))) {
      throw new TapException(
          "The server accepted the login, but did not prove that it knows the user: its SCRAM"
              + " signature is wrong.");
    }
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private static String base64(byte[] bytes) {
    return Base64.getEncoder().encodeToString(bytes);
  }
}
