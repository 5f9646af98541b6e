// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.auth.access;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.election.message.MemberState;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.auth.account.Account;
import io.tapdb.replica.auth.scram.Credential;
import io.tapdb.replica.auth.scram.Scram;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.identity.Author;
import io.tapdb.replica.identity.Identity;
import io.tapdb.replica.identity.QualifiedName;
import io.tapdb.replica.identity.SignOn;
import io.tapdb.replica.member.Membership;
import io.tapdb.replica.parameter.Parameters;
import io.tapdb.replica.port.AccessSettings;
import io.tapdb.replica.port.Connection;
import io.tapdb.replica.port.NodeClock;
import io.tapdb.replica.port.NodePorts;
import io.tapdb.replica.port.SetView;
import io.tapdb.replica.port.Workers;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/** Tells who a connection is. Thread-safe; no method blocks. */
public final class AccessControl {
  private static final String TOKEN = "token";

  private final AccessSettings settings;
  private final Parameters parameters;
  private final NodeData data;
  private final Membership member;
  private final RandomGenerator random;
  private final UserDirectoryCache cache;
  private final LoginReports reports;
  private final Proofs proofs;
  private final Tokens tokens;
  private final SignOns signOns;
  private final NodeClock clock;
  private final Workers verifiers;
  private final Logins logins;
  private final AccountChanges changes;
  private final Authors authors;
  private volatile boolean expectsFirstUser;

  /** Reads the users and roles from data that are open. */
  public AccessControl(
      AccessSettings settings,
      Parameters parameters,
      NodeData data,
      Membership member,
      NodePorts ports) {
    this.settings = settings;
    this.parameters = parameters;
    this.data = data;
    this.member = member;
    this.random = settings.secureRandom().orElse(ports.random());
    this.cache = new UserDirectoryCache(data, ports.log());
    this.reports = new LoginReports(ports.log(), ports.clock(), this::awaitsSet);
    this.proofs = new Proofs(settings, parameters, cache, random);
    this.tokens = new Tokens(cache, proofs, ports.clock(), random);
    this.changes = new AccountChanges(data, cache, ports.workers());
    this.authors = new Authors(settings, cache);
    this.clock = ports.clock();
    this.verifiers = ports.workers();
    this.signOns = new SignOns(settings.providers(), proofs, cache, reports, clock);
    this.logins = new Logins(this, proofs, reports, signOns);
  }

  public AccessSettings settings() {
    return settings;
  }

  /** Whether requests without the privileges are refused. */
  public boolean isEnforced() {
    return settings.isEnforced();
  }

  /**
   * Who the connection is now. It is logged out if its user was dropped, or may no longer connect
   * from there. While no user or role changes, this only compares two numbers.
   */
  public Identity identity(Connection connection) {
    Identity known = connection.identity();
    long generation = known.generation();
    return generation == Identity.LASTING || generation == cache.current().generation()
        ? known
        : resolve(connection, known);
  }

  private Identity resolve(Connection connection, Identity outdated) {
    Account account =
        outdated.signOn() == null
            ? cache.current().account(outdated.name())
            : cache.current().account(outdated.name(), outdated.signOn());
    boolean exists = account != null && account.identity().isSameUser(outdated);
    Identity now = exists && account.mayUse(connection) ? account.identity() : Identity.NOBODY;
    if (!connection.replaceIdentity(outdated, now)) {
      return identity(connection);
    }
    if (!now.isLoggedIn()) {
      reports.ended(
          connection,
          outdated,
          exists ? "its authenticationRestrictions are no longer met" : "the user was dropped");
    }
    return now;
  }

  /**
   * Who a client of another member is here. It is nobody if its user was dropped, or may not
   * connect from there.
   */
  public Identity identityOf(Author user, Connection client) {
    Account account = user.isNone() ? null : cache.current().account(user.name());
    boolean exists = account != null && account.identity().userId().sameBytes(user.userId());
    return exists && account.mayUse(client) ? account.identity() : Identity.NOBODY;
  }

  /** The same for a client whose token has the groups of these roles. */
  public Identity identityOf(QualifiedName user, List<String> groups, Connection client) {
    Account account = cache.current().account(user, SignOn.ofAdmitted(groups));
    return account.mayUse(client) ? account.identity() : Identity.NOBODY;
  }

  /** Whether a client has to show a new token before its next request. */
  public boolean hasExpired(Identity identity) {
    return identity.signOn() != null && isEnforced() && identity.signOn().isOver(clock.millis());
  }

  /** Throws the error at which drivers log in again, if the token {@link #hasExpired}. */
  public void checkUnexpired(Identity identity) {
    if (hasExpired(identity)) {
      throw new TapdbException(
          ErrorCode.REAUTHENTICATION_REQUIRED,
          "the token of this connection has expired, or its key was withdrawn; the request was not"
              + " started, log in again");
    }
  }

  /** Whether a text has the form of an identity provider's token, and the node has providers. */
  public boolean isOfProvider(String token) {
    return signOns.isOfProvider(token);
  }

  /** Notes that the node was started with a first user. */
  public void expectFirstUser() {
    expectsFirstUser = true;
  }

  /** Whether clients need the first user that it was started with, and no user has existed yet. */
  public boolean awaitsFirstUser() {
    return expectsFirstUser
        && cache.current().isUnused()
        && isEnforced()
        && member.view().state() != MemberState.ARBITER;
  }

  /** Whether the node has no users, and is to get them from a set that it is not in yet. */
  private boolean awaitsSet() {
    if (member.listed().isEmpty() || !cache.current().isUnused()) {
      return false;
    }
    SetView view = member.view();
    return view.config().isEmpty() || (view.primary().isEmpty() && awaitsFirstUser());
  }

  /** Whether the connection may set the node up without a login. */
  public boolean isLocalhostExceptionOpen(Connection connection) {
    return whyNoLocalhostException(connection).isEmpty();
  }

  /** Why the localhost exception does not apply to the connection; empty if it does. */
  public String whyNoLocalhostException(Connection connection) {
    if (cache.hadAccounts()) {
      return "a user or role has been created already";
    }
    if (expectsFirstUser && !member.listed().isEmpty()) {
      return "this node was started with --members and a first user";
    }
    if (!parameters.enableLocalhostAuthBypass.get()) {
      return "the localhost exception is switched off (enableLocalhostAuthBypass)";
    }
    if (!connection.isLoopback()) {
      return "the client is not connected over loopback";
    }
    return knowsUsers()
        ? ""
        : "this member has no data, so it cannot tell whether its set has users";
  }

  private boolean knowsUsers() {
    SetView view = member.view();
    return view.config().isEmpty()
        || (view.state() != MemberState.ARBITER
            && data.isComplete()
            && !data.engine().published().equals(OpTime.NULL));
  }

  /**
   * A token for the user of a connection.
   *
   * @return the fields of the reply
   * @throws TapdbException unless the connection has proved a password, key or certificate
   */
  public DocWriter issueToken(Connection connection) {
    return issueToken(connection, 0);
  }

  /** The same for a token that never leaves the node, and is valid for longer than it says. */
  public DocWriter issueToken(Connection connection, long graceSeconds) {
    Identity identity = identity(connection);
    if (!identity.isLoggedIn() || connection.isByToken() || identity.signOn() != null) {
      throw new TapdbException(
          ErrorCode.UNAUTHORIZED,
          "a token is given only to a connection that has logged in by password or certificate");
    }
    long seconds = parameters.accessTokenLifetimeSecs.get();
    return new DocWriter()
        .put(TOKEN, tokens.issue(identity.name(), seconds + graceSeconds))
        .put("expiresInSeconds", (int) seconds);
  }

  /**
   * Whether {@link #identityByToken} checks a signature, and so belongs on the {@link #verifiers}.
   */
  public boolean needsVerifier(String token, Connection connection) {
    return settings.authorization() && isOfProvider(token) && !signOns.remembers(token, connection);
  }

  /**
   * Logs a connection in by a token of this node or of an identity provider.
   *
   * @throws TapdbException {@link ErrorCode#AUTHENTICATION_FAILED} if the token is not valid
   */
  public Identity identityByToken(String token, Connection connection) {
    if (settings.authorization() && isOfProvider(token)) {
      return signOns.byHeader(token, connection);
    }
    try {
      Identity identity = tokens.verify(token, connection);
      connection.identityByToken(identity);
      return identity;
    } catch (TapdbException reason) {
      if (!settings.authorization()) {
        // it may be meant for a proxy, and come with every call
        throw Proofs.refused("Authentication failed.");
      }
      throw reports.failed(
          new LoginReports.Attempt(connection, new QualifiedName("", ""), TOKEN, false), reason);
    }
  }

  /** Logs a connection in by its certificate, if that is a user's or a member's. */
  public Identity identityByCertificate(Connection connection) {
    try {
      if (connection.certificate() != null) {
        connection.identity(proofs.byCertificate(connection));
      }
      return connection.identity();
    } catch (TapdbException forTlsOnly) {
      return connection.identity();
    }
  }

  /** Adds a listener for logins and logouts. */
  public void onLogin(LoginListener listener) {
    reports.add(listener);
  }

  /**
   * The threads for logins by token. Anybody can make a node check signatures, which must occupy
   * neither an event loop nor the threads that are reserved for elections.
   */
  public Workers verifiers() {
    return verifiers;
  }

  public Logins logins() {
    return logins;
  }

  public UserDirectoryCache directory() {
    return cache;
  }

  public Authors authors() {
    return authors;
  }

  public AccountChanges changes() {
    return changes;
  }

  /** Draws salts, nonces and secrets. */
  public RandomGenerator random() {
    return random;
  }

  /** The variants of SCRAM for which a new password is stored unless others are named. */
  public Set<Scram> usualScrams() {
    Set<Scram> enabled = EnumSet.allOf(Scram.class);
    enabled.removeIf(each -> !parameters.authenticationMechanisms.get().contains(each.mechanism()));
    return enabled;
  }

  /** What is stored for a new {@link Scram#secret}; takes milliseconds of CPU time. */
  public Credential credential(Scram scram, String secret) {
    return scram.credential(secret, parameters.iterations(scram.mechanism()), random);
  }
}
