// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.auth.access;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.replica.auth.access.LoginReports.Attempt;
import io.tapdb.replica.auth.account.Account;
import io.tapdb.replica.auth.account.AccountFields;
import io.tapdb.replica.identity.AddressRange;
import io.tapdb.replica.identity.Identity;
import io.tapdb.replica.identity.Mechanism;
import io.tapdb.replica.identity.QualifiedName;
import io.tapdb.replica.port.Connection;
import io.tapdb.replica.port.IdentityProviders;
import io.tapdb.replica.port.IdentityProviders.Verified;
import io.tapdb.replica.port.NodeClock;
import java.net.InetAddress;
import java.time.Instant;
import java.util.Optional;

/** Decides who the bearer of an identity provider's token is. Thread-safe; no method blocks. */
final class SignOns {
  /** An issuer whose clock is ahead makes tokens that begin in the future. */
  private static final long SKEW_MILLIS = 60_000;

  private static final int MAX_REMEMBERED_CHARACTERS = 1 << 19;

  private final Optional<IdentityProviders> providers;
  private final Proofs proofs;
  private final UserDirectoryCache users;
  private final LoginReports reports;
  private final NodeClock clock;

  /** The tokens that come with every call, so that each use is verified and reported once. */
  private final Cache<Use, Verified> ofHeaders =
      Caffeine.newBuilder()
          .maximumWeight(MAX_REMEMBERED_CHARACTERS)
          .weigher((Use use, Verified verified) -> use.token().length())
          .executor(Runnable::run)
          .build();

  /** A token and the address that it comes from, so that one that has leaked leaves a record. */
  private record Use(String token, InetAddress from) {
    static Use of(String token, Connection connection) {
      return new Use(token, AddressRange.addressOf(connection.remote()));
    }
  }

  SignOns(
      Optional<IdentityProviders> providers,
      Proofs proofs,
      UserDirectoryCache users,
      LoginReports reports,
      NodeClock clock) {
    this.providers = providers;
    this.proofs = proofs;
    this.users = users;
    this.reports = reports;
    this.clock = clock;
  }

  /** The providers; throws unless the node takes their tokens. */
  IdentityProviders providers() {
    proofs.checkEnabled(Mechanism.OIDC);
    return providers.orElseThrow(
        () ->
            new TapdbException(
                ErrorCode.MECHANISM_UNAVAILABLE,
                "MONGODB-OIDC is not available: this node has no oidcIdentityProviders"));
  }

  /** Whether a token is for this class. Those that a node issues have no dots. */
  boolean isOfProvider(String token) {
    return providers.isPresent() && token.indexOf('.') >= 0;
  }

  /** Whether {@link #byHeader} need not check the token's signature. */
  boolean remembers(String token, Connection connection) {
    return remembered(Use.of(token, connection)) != null;
  }

  private Verified remembered(Use use) {
    Verified known = ofHeaders.getIfPresent(use);
    return known == null || known.terms().isOver(clock.millis()) ? null : known;
  }

  /** Returns false if another thread has verified the same use meanwhile. */
  private boolean remember(Use use, Verified token) {
    Verified other = ofHeaders.asMap().put(use, token);
    return other == null || other.terms().isOver(clock.millis());
  }

  /** Logs a connection in by the token of a header, which never waits for the issuer. */
  Identity byHeader(String token, Connection connection) {
    Attempt attempt =
        new Attempt(
            connection,
            new QualifiedName("", AccountFields.EXTERNAL),
            Mechanism.OIDC.toString(),
            false);
    try {
      Use use = Use.of(token, connection);
      Verified known = remembered(use);
      boolean isNew = known == null;
      if (isNew) {
        var unused = providers().fetchKey(token);
        known = providers().verify(token);
      }
      attempt = attempt.as(nameOf(known), known.claims());
      Identity identity = bearerOf(known, connection);
      connection.identityByToken(identity);
      if (isNew && remember(use, known)) {
        reports.succeeded(attempt);
      }
      return identity;
    } catch (TapdbException reason) {
      throw reports.failed(attempt, reason);
    }
  }

  static QualifiedName nameOf(Verified token) {
    return new QualifiedName(token.user(), AccountFields.EXTERNAL);
  }

  /**
   * The user of a token, with the roles as they are defined at this moment.
   *
   * @throws TapdbException with the true reason if it stands for nobody
   */
  Identity bearerOf(Verified token, Connection connection) {
    long now = clock.millis();
    if (now >= token.terms().endMillis()) {
      throw Proofs.refused(
          "the token has expired at " + Instant.ofEpochMilli(token.terms().endMillis()));
    }
    if (now + SKEW_MILLIS < token.startMillis()) {
      throw Proofs.refused(
          "the token is not valid before " + Instant.ofEpochMilli(token.startMillis()));
    }
    Account account = users.current().account(nameOf(token), token.terms());
    if (account == null) {
      throw new TapdbException(
          ErrorCode.USER_NOT_FOUND,
          "$external has no user of this name, and the provider has useAuthorizationClaim: false");
    }
    return Proofs.admitted(account, connection);
  }
}
