// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.security;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Numbers;
import io.tapdb.replica.auth.scram.MemberLogin;
import io.tapdb.server.peer.MemberSecurity;
import java.security.cert.X509Certificate;
import java.util.function.Predicate;

/** The two ways in which a member logs in to another. In both, each end checks the other. */
final class MemberProofs {
  private MemberProofs() {}

  /**
   * SCRAM, in which both ends prove that they know a key without sending it.
   *
   * @param ofKeyFile whether the keys are from a file, and not made up by this process
   */
  static MemberSecurity.Proof byKey(MemberLogin.Attempt attempt, boolean ofKeyFile) {
    return reply -> {
      try {
        return reply == null ? attempt.first() : attempt.next(reply);
      } catch (TapdbException failed) {
        throw refusal(
            ofKeyFile
                ? failed.getMessage() + "; the keys differ, or it takes none from this address"
                : "this node has --auth, but no --keyFile with which to log in to other members");
      }
    };
  }

  /**
   * The certificates of the TLS handshake.
   *
   * @param shown that of the other end if it is valid, else null
   */
  static MemberSecurity.Proof byCertificate(
      X509Certificate shown, Predicate<X509Certificate> isMember) {
    return reply -> {
      if (shown == null) {
        throw refusal("the certificate of the other end is not valid");
      }
      if (!isMember.test(shown)) {
        String subject = shown.getSubjectX500Principal().getName();
        throw refusal("the certificate of the other end, '" + subject + "', is not a member's");
      }
      if (reply == null) {
        return new DocWriter().put("authenticate", 1).put("mechanism", "MONGODB-X509").build();
      }
      if (!reply.get("ok").isNumber() || Numbers.toDouble(reply.get("ok")) != 1) {
        throw refusal("the other end does not take this node's certificate for a member's");
      }
      return null;
    };
  }

  private static TapdbException refusal(String reason) {
    return new TapdbException(ErrorCode.AUTHENTICATION_FAILED, reason);
  }
}
