// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.peer;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.replica.auth.scram.SaslConversation;
import io.tapdb.replica.auth.scram.Scram;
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
    return password == null ? this::byCertificate : byPassword();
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
      throw new TapdbException(
          ErrorCode.AUTHENTICATION_FAILED,
          message.isString() ? message.string() : "the reply is not understood");
    }
  }

  /** SCRAM-SHA-256, in which the other end has to prove that it knows the password too. */
  private MemberSecurity.Proof byPassword() {
    SaslConversation conversation =
        new SaslConversation(
            user,
            "password",
            (iterations, salt) -> Scram.SHA_256.salted(password, iterations, salt),
            RANDOM);
    return reply -> {
      if (reply != null) {
        check(reply);
      }
      Doc command = reply == null ? conversation.start() : conversation.next(reply);
      return command == null
          ? null
          : new DocWriter().copyAll(command).put(IncomingLogin.DATABASE, database).build();
    };
  }

  @Override
  public String toString() {
    return password == null ? "a certificate" : user + "@" + database;
  }
}
