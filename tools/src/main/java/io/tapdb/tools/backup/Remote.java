// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.backup;

import io.tapdb.backup.client.SourceAddress;
import io.tapdb.backup.source.BackupRequests;
import io.tapdb.document.bson.Doc;
import io.tapdb.proto.uri.TokenFile;
import io.tapdb.replica.peer.Peers;
import io.tapdb.server.peer.RemoteLogin;
import io.tapdb.server.peer.RemotePeers;
import io.tapdb.server.peer.RemoteTls;
import io.tapdb.shell.cli.LoginOptions;
import io.tapdb.shell.cli.Passwords;
import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The server that a tool connects to, with the options for authentication and TLS of all tools. */
public final class Remote {
  private static final String DEFAULT_URI = "tapdb://127.0.0.1:27017";
  private static final String X509 = "MONGODB-X509";
  private static final String OIDC = "MONGODB-OIDC";
  private static final String PROPERTIES = "authMechanismProperties";

  /** Many shorter chunks are in flight at once, and are not worth a connection each. */
  private static final int MIN_BULK_BYTES = 256 << 10;

  /** The options of a URI that are used, or are about requests that these tools do not make. */
  private static final Pattern KNOWN =
      Pattern.compile(
          "replicaset|directconnection|readpreference|serverselectiontimeoutms|authsource"
              + "|authmechanism(?:properties)?|ssl|tls(?:cafile|certificatekeyfile(?:password)?|insecure"
              + "|allowinvalid(?:hostnames|certificates))?"
              + "|appname|w|wtimeoutms|journal|retrywrites|retryreads|readconcernlevel");

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @CommandLine.Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "URI",
      description = "server to connect to (default: " + DEFAULT_URI + ")")
  private String uri;

  @CommandLine.Mixin private LoginOptions given = new LoginOptions();

  /**
   * The way to the members of a set. Commands run with the user's privileges, on {@code admin} or
   * the database in their field {@code $db}.
   */
  public record Connection(Peers peers, SourceAddress address, Runnable closing)
      implements AutoCloseable {
    @Override
    public void close() {
      closing.run();
    }
  }

  /** Whether a URI was given. */
  public boolean isGiven() {
    return uri != null;
  }

  /** Prepares connections to the server of the command line; none is opened yet. */
  public Connection connect() throws IOException {
    return connect(uri == null ? DEFAULT_URI : uri);
  }

  /** The same for another URI, which has its own login and TLS options. */
  public Connection connectTo(String other) throws IOException {
    Remote plain = new Remote();
    plain.spec = spec;
    return plain.connect(other);
  }

  private Connection connect(String text) throws IOException {
    try {
      RemoteUri parsed = RemoteUri.parse(text).with(given.asUriOptions());
      parsed.options().keySet().stream()
          .filter(option -> !KNOWN.matcher(option).matches())
          .forEach(option -> warn("the URI's option " + option + " has no effect in this tool"));
      SourceAddress address = parsed.address();
      RemoteTls encryption = tls(parsed);
      RemoteLogin login = login(parsed);
      RemotePeers usual = RemotePeers.open(login, encryption, event -> {}, this::fault);
      if (!encryption.equals(RemoteTls.NONE)) {
        return new Connection(usual, address, usual::close);
      }
      BulkPeers bulk = new BulkPeers(usual, login, Remote::carriesData);
      return new Connection(
          bulk,
          address,
          () -> {
            bulk.close();
            usual.close();
          });
    } catch (IllegalArgumentException invalid) {
      // a pointer to the help continues the sentence
      String reason = invalid.getMessage().replaceFirst("\\.$", "");
      throw new ParameterException(spec.commandLine(), reason, invalid);
    }
  }

  private static boolean carriesData(Doc command) {
    return (BackupRequests.isRead(command)
            && command.get(BackupRequests.BYTES).int32() >= MIN_BULK_BYTES)
        || (SetEndpoint.carriesRounds(command) && !RelayedClone.isReminder(command));
  }

  private void warn(String line) {
    Terminal.of(spec.commandLine(), true).warn(line);
  }

  /** The call that is concerned fails at its timeout. */
  private void fault(Throwable cause) {
    warn("a reply could not be handled: " + cause);
  }

  private RemoteLogin login(RemoteUri parsed) {
    String chosen = parsed.option("authMechanism");
    if (X509.equals(chosen)) {
      return RemoteLogin.BY_CERTIFICATE;
    }
    if (OIDC.equalsIgnoreCase(chosen)) {
      return byToken(parsed);
    }
    if (chosen != null && !chosen.equals("SCRAM-SHA-256")) {
      throw new IllegalArgumentException(
          "this tool logs in with SCRAM-SHA-256 or "
              + X509
              + ", or with "
              + OIDC
              + ", not with "
              + chosen);
    }
    if (parsed.option(PROPERTIES) != null) {
      throw new IllegalArgumentException(PROPERTIES + " needs authMechanism=" + OIDC);
    }
    String name = either(given.user(), parsed.user());
    if (name == null) {
      if (given.password() != null) {
        throw new IllegalArgumentException("--password needs a user: add --username");
      }
      return null;
    }
    String secret = either(given.password(), name.equals(parsed.user()) ? parsed.password() : null);
    if (secret == null) {
      secret = LoginOptions.inheritedPasswordOr(Passwords::askAtTerminal);
    }
    String database = either(parsed.option("authSource"), parsed.database());
    return new RemoteLogin(name, secret, either(database, "admin"));
  }

  private RemoteLogin byToken(RemoteUri parsed) {
    if (given.password() != null || parsed.password() != null) {
      throw new IllegalArgumentException("a login with " + OIDC + " has no password");
    }
    if (parsed.option(PROPERTIES) == null) {
      throw new IllegalArgumentException("a login with " + OIDC + " needs --oidcTokenFile");
    }
    return RemoteLogin.byToken(TokenFile.ofProperties(parsed.option(PROPERTIES), System::getenv));
  }

  private static RemoteTls tls(RemoteUri parsed) throws IOException {
    String caCertificates = parsed.option("tlsCAFile");
    String certificate = parsed.option("tlsCertificateKeyFile");
    boolean trustsAll = parsed.flag("tlsAllowInvalidCertificates") || parsed.flag("tlsInsecure");
    boolean trustsHost = trustsAll || parsed.flag("tlsAllowInvalidHostnames");
    boolean wanted = parsed.flag("tls") || parsed.flag("ssl");
    if (!wanted && caCertificates == null && certificate == null && !trustsHost) {
      return RemoteTls.NONE;
    }
    return new RemoteTls.Files(
            caCertificates == null ? null : Path.of(caCertificates),
            certificate == null ? null : Path.of(certificate),
            parsed.option("tlsCertificateKeyFilePassword"),
            trustsHost,
            trustsAll)
        .read();
  }

  /** The first that is given and not empty, or null. */
  private static String either(String first, String second) {
    return first != null && !first.isEmpty()
        ? first
        : second != null && !second.isEmpty() ? second : null;
  }
}
