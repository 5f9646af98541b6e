// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.auth.scram;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import java.util.random.RandomGenerator;

/** The client's commands for one login by SCRAM, around a {@link ScramProof}. */
public final class SaslConversation {
  private final Scram scram;
  private final ScramProof proof;
  private final ScramProof.Salting salting;
  private final String secretName;
  private boolean answered;

  /**
   * A conversation by SCRAM-SHA-256 that has not begun.
   *
   * @param secretName what messages call the secret: a password or a key
   */
  public SaslConversation(
      String user, String secretName, ScramProof.Salting salting, RandomGenerator random) {
    this(Scram.SHA_256, user, secretName, salting, random);
  }

  /** The same by either variant. */
  public SaslConversation(
      Scram scram,
      String user,
      String secretName,
      ScramProof.Salting salting,
      RandomGenerator random) {
    this.scram = scram;
    this.proof = new ScramProof(scram, user, random);
    this.salting = salting;
    this.secretName = secretName;
  }

  /** The first command. */
  public Doc start() {
    return new DocWriter()
        .put("saslStart", 1)
        .put("mechanism", scram.mechanism().toString())
        .put("payload", Value.binary(0, proof.first().getBytes(UTF_8)))
        .open("options")
        .put("skipEmptyExchange", true)
        .close()
        .build();
  }

  /** Whether the proof has been sent, so that a refusal is about the secret. */
  boolean hasAnswered() {
    return answered;
  }

  /**
   * The command that follows a reply, or null when both ends have proved that they know the secret.
   *
   * @throws TapdbException if the reply has no acceptable challenge or signature
   */
  public Doc next(Doc reply) {
    Value payload = reply.get("payload");
    String message =
        payload.type() == BsonTypes.BINARY ? new String(payload.binaryData(), UTF_8) : "";
    if (answered) {
      if (!proof.isSigned(message)) {
        throw failure("the other end has not proved that it knows the " + secretName);
      }
      return null;
    }
    answered = true;
    try {
      return new DocWriter()
          .put("saslContinue", 1)
          .put("conversationId", reply.get("conversationId"))
          .put("payload", Value.binary(0, proof.answer(message, salting).getBytes(UTF_8)))
          .build();
    } catch (TapdbException malformed) {
      throw failure(malformed.getMessage());
    }
  }

  static TapdbException failure(String why) {
    return new TapdbException(ErrorCode.AUTHENTICATION_FAILED, why);
  }
}
