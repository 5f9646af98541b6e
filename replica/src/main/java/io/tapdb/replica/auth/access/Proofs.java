// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.auth.access;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.replica.auth.account.Account;
import io.tapdb.replica.auth.account.Subjects;
import io.tapdb.replica.auth.account.User;
import io.tapdb.replica.auth.account.UserDirectory;
import io.tapdb.replica.auth.scram.Credential;
import io.tapdb.replica.auth.scram.MemberKeys;
import io.tapdb.replica.auth.scram.Scram;
import io.tapdb.replica.auth.scram.ScramExchange;
import io.tapdb.replica.identity.AddressRange;
import io.tapdb.replica.identity.Identity;
import io.tapdb.replica.identity.Mechanism;
import io.tapdb.replica.identity.QualifiedName;
import io.tapdb.replica.parameter.Parameters;
import io.tapdb.replica.port.AccessSettings;
import io.tapdb.replica.port.Connection;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Decides whose password or certificate a client has shown. Failures are thrown with their true
 * reason, which is for the log only.
 */
final class Proofs {
  private final AccessSettings settings;
  private final Parameters parameters;
  private final UserDirectoryCache cache;
  private final MemberKeys memberKeys;

  /** A password that was proved, with the server's last message. */
  record Proved(Identity identity, String signature) {}

  Proofs(
      AccessSettings settings,
      Parameters parameters,
      UserDirectoryCache cache,
      RandomGenerator random) {
    this.settings = settings;
    this.parameters = parameters;
    this.cache = cache;
    this.memberKeys = new MemberKeys(settings.memberKeys(), random);
  }

  /** The credential whose salt the client is sent, whether or not the user exists. */
  Credential challenged(QualifiedName user, Scram scram) {
    return accepted(cache.current(), user, scram).getFirst();
  }

  private List<Credential> accepted(UserDirectory directory, QualifiedName user, Scram scram) {
    List<Credential> ofMembers =
        isMember(user) && scram == Scram.SHA_256 ? memberKeys.credentials() : List.of();
    return ofMembers.isEmpty()
        ? List.of(directory.credential(user, scram, parameters.iterations(scram.mechanism())))
        : ofMembers;
  }

  /** The keys with which members may log in now, in an order that is not their file's. */
  List<String> keysOfMembers() {
    return settings.memberKeys().get().stream().sorted().toList();
  }

  static boolean isMember(QualifiedName user) {
    return user.equals(Identity.MEMBER.name());
  }

  /** Verifies the client's last message against the password that the user has now. */
  Proved byPassword(
      Connection connection, QualifiedName user, ScramExchange exchange, String clientFinal) {
    UserDirectory directory = cache.current();
    String signature = exchange.verify(clientFinal, accepted(directory, user, exchange.scram()));
    if (isMember(user)) {
      if (signature == null || settings.memberKeys().get().isEmpty()) {
        throw refused("the keys differ: this node does not have the key that the other one tried");
      }
      return new Proved(member(connection), signature);
    }
    if (signature == null) {
      throw whyNot(directory, user, exchange.scram());
    }
    return new Proved(admitted(directory.account(user), connection), signature);
  }

  private static TapdbException whyNot(UserDirectory directory, QualifiedName name, Scram scram) {
    User user = directory.user(name);
    if (user == null) {
      List<String> elsewhere = directory.databasesOf(name.name());
      return new TapdbException(
          ErrorCode.USER_NOT_FOUND,
          "the database "
              + LoginReports.shortened(name.database())
              + " has no such user"
              + (elsewhere.isEmpty()
                  ? ""
                  : "; check authSource: a user of this name exists in "
                      + LoginReports.shortened(String.join(", ", elsewhere))));
    }
    return refused(
        user.credentials().containsKey(scram)
            ? "the password is wrong"
            : "the user has no credentials for " + scram.mechanism());
  }

  /** The user or member that the connection's certificate stands for. */
  Identity byCertificate(Connection connection) {
    X509Certificate certificate = connection.certificate();
    if (certificate == null) {
      throw refused("the client has shown no certificate that a trusted CA has signed");
    }
    if (settings.isMemberCertificate().test(certificate)) {
      return member(connection);
    }
    checkEnabled(Mechanism.X509);
    Account account =
        cache.current().accountOfSubject(Subjects.of(certificate.getSubjectX500Principal()));
    if (account == null) {
      throw new TapdbException(
          ErrorCode.USER_NOT_FOUND, "$external has no user named by the certificate's subject");
    }
    return admitted(account, connection);
  }

  /** Checks that users may log in with a mechanism; members always may. */
  void checkEnabled(Mechanism mechanism) {
    if (!parameters.authenticationMechanisms.get().contains(mechanism)) {
      throw unavailable(String.valueOf(mechanism));
    }
  }

  TapdbException unavailable(String mechanism) {
    return new TapdbException(
        ErrorCode.MECHANISM_UNAVAILABLE,
        "the mechanism '"
            + LoginReports.shortened(mechanism)
            + "' is not available for this command; this node has "
            + parameters.authenticationMechanisms.get());
  }

  Identity member(Connection connection) {
    if (!settings.isMemberAddress().test(AddressRange.addressOf(connection.remote()))) {
      throw new TapdbException(
          ErrorCode.AUTHENTICATION_RESTRICTION_UNMET, "members may not log in from this address");
    }
    return Identity.MEMBER;
  }

  static Identity admitted(Account account, Connection connection) {
    if (!account.mayUse(connection)) {
      throw new TapdbException(
          ErrorCode.AUTHENTICATION_RESTRICTION_UNMET,
          "the authenticationRestrictions of the user or of one of its roles do not allow a"
              + " connection from "
              + connection.remote()
              + " to "
              + connection.local());
    }
    return account.identity();
  }

  static TapdbException refused(String why) {
    return new TapdbException(ErrorCode.AUTHENTICATION_FAILED, why);
  }
}
