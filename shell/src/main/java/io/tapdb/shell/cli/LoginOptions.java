// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.cli;

import io.tapdb.driver.TapUri;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/** The options for login and TLS of all tools that connect to a URI, named as in mongosh. */
public final class LoginOptions {
  /** The environment variable with the password. */
  public static final String PASSWORD_VARIABLE = "TAPDB_PASSWORD";

  @Option(
      names = {"-u", "--username"},
      paramLabel = "NAME",
      description = "user to log in as")
  private String user;

  @Option(
      names = {"-p", "--password"},
      arity = "0..1",
      paramLabel = "PASSWORD",
      description = "its password (default: $" + PASSWORD_VARIABLE + ", else it is asked for)")
  private String password;

  @Option(
      names = "--authenticationDatabase",
      paramLabel = "NAME",
      description = "database of the user (default: the one in the URI, else admin)")
  private String source;

  @Option(
      names = "--authenticationMechanism",
      paramLabel = "NAME",
      description = "SCRAM-SHA-256, SCRAM-SHA-1 or MONGODB-X509 (default: the user's best SCRAM)")
  private String mechanism;

  @Option(
      names = {"--tls", "--ssl"},
      description = "encrypts the connection; the following options imply it")
  private boolean tls;

  @Option(
      names = "--tlsCAFile",
      paramLabel = "FILE",
      description = "CAs to trust (default: those of the Java runtime)")
  private String caFile;

  @Option(
      names = "--tlsCertificateKeyFile",
      paramLabel = "FILE",
      description = "the client's certificate and key")
  private String keyFile;

  @Option(
      names = "--tlsCertificateKeyFilePassword",
      paramLabel = "PASSWORD",
      description = "password of that key")
  private String keyPassword;

  @Option(names = "--tlsAllowInvalidHostnames", description = "accepts another host's certificate")
  private boolean anyHost;

  @Option(
      names = {"--tlsAllowInvalidCertificates", "--tlsInsecure"},
      description = "accepts any certificate")
  private boolean anyCertificate;

  /**
   * A URI with these options, which take precedence over its own, and with the password if the
   * login needs one.
   *
   * @throws IllegalArgumentException if the result is invalid, or no password is available
   */
  public TapUri applyTo(String uri) {
    return applyTo(uri, Passwords::ask);
  }

  /** The same with another way to ask for a password. */
  public TapUri applyTo(String uri, Supplier<String> prompt) {
    TapUri whole = withOptions(TapUri.parse(uri));
    if (user != null && !user.equals(whole.user())) {
      whole = whole.withCredentials(user, null);
    }
    if (password != null && whole.user() == null) {
      throw new IllegalArgumentException("--password needs a user: add --username.");
    }
    if (password != null && !password.isEmpty()) {
      return whole.withCredentials(whole.user(), password);
    }
    if (!whole.lacksPassword()) {
      return whole;
    }
    String inherited = System.getenv().getOrDefault(PASSWORD_VARIABLE, "");
    return whole.withCredentials(whole.user(), inherited.isEmpty() ? prompt.get() : inherited);
  }

  private TapUri withOptions(TapUri uri) {
    TapUri all = with(uri, "authSource", source);
    all = with(all, "authMechanism", mechanism);
    all = with(all, "tlsCAFile", caFile);
    all = with(all, "tlsCertificateKeyFile", keyFile);
    all = with(all, "tlsCertificateKeyFilePassword", keyPassword);
    all = with(all, "tlsAllowInvalidHostnames", anyHost ? "true" : null);
    all = with(all, "tlsAllowInvalidCertificates", anyCertificate ? "true" : null);
    boolean encrypts = tls || caFile != null || keyFile != null || anyHost || anyCertificate;
    return encrypts ? all.withOption("ssl", null).withOption("tls", "true") : all;
  }

  private static TapUri with(TapUri uri, String option, String value) {
    return value == null ? uri : uri.withOption(option, value);
  }
}
