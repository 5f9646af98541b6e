// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.peer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.replica.auth.scram.Scram;
import io.tapdb.replica.auth.scram.ScramProof;
import java.security.SecureRandom;

/**
 * The credential with which a link or a tool logs in to a node of another set.
 *
 * @param password null to log in by the certificate of the connection, whose subject is the user
 * @param database the one in which the user is defined
 */
public record RemoteLogin(String user, String password, String database) {
  private static final SecureRandom RANDOM = new SecureRandom();

  /** A login by the certificate of the connection. */
  public static final RemoteLogin BY_CERTIFICATE = new RemoteLogin("", null, "$external");

  /** Begins the login of one connection. */
  public MemberSecurity.Proof begin() {
    return password == null ? this::byCertificate : new ByPassword();
  }

  private Doc byCertificate(Doc reply) {
    if (reply != null) {
      check(reply);
      return null;
    }
    return new DocWriter()
        .put("authenticate", 1)
        .put("mechanism", "MONGODB-X509")
        .put(IncomingLogin.DATABASE, database)
        .build();
  }

  private static void check(Doc reply) {
    if (!reply.get("ok").isNumber() || Numbers.toDouble(reply.get("ok")) != 1) {
      Value message = reply.get("errmsg");
      throw refusal(message.isString() ? message.string() : "the reply is not understood");
    }
  }

  private static TapdbException refusal(String reason) {
    return new TapdbException(ErrorCode.AUTHENTICATION_FAILED, reason);
  }

  /** SCRAM-SHA-256, in which the other end has to prove that it knows the password too. */
  private final class ByPassword implements MemberSecurity.Proof {
    private final ScramProof proof = new ScramProof(Scram.SHA_256, user, RANDOM);
    private boolean answered;

    @Override
    public Doc next(Doc reply) {
      if (reply == null) {
        DocWriter start = new DocWriter().put("saslStart", 1).put("mechanism", "SCRAM-SHA-256");
        return with(start.open("options").put("skipEmptyExchange", true).close(), proof.first());
      }
      check(reply);
      Value payload = reply.get("payload");
      String text =
          payload.type() == BsonTypes.BINARY ? new String(payload.binaryData(), UTF_8) : "";
      if (answered) {
        if (!proof.isSigned(text)) {
          throw refusal("the other end has not proved that it knows the password");
        }
        return null;
      }
      answered = true;
      return with(
          new DocWriter().put("saslContinue", 1).put("conversationId", reply.get("conversationId")),
          proof.answer(text, password));
    }

    private Doc with(DocWriter command, String payload) {
      return command
          .put("payload", Value.binary(0, payload.getBytes(UTF_8)))
          .put(IncomingLogin.DATABASE, database)
          .build();
    }
  }

  @Override
  public String toString() {
    return password == null ? "a certificate" : user + "@" + database;
  }
}
