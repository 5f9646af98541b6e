// SPDX-License-Identifier: Apache-2.0
package io.tapdb.harness.set;

import io.tapdb.driver.TapUri;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.bson.Document;

/**
 * Access control and TLS of a {@link TestCluster}. Its users' clients log in as an application with
 * privileges on data only; the test itself controls the members with their key, which also works on
 * arbiters and before there are users.
 */
public final class SetAccess {
  /** Neither logins nor TLS. */
  public static final SetAccess OPEN = new SetAccess(null, null, List.of(), "");

  /** The name of the application's user. */
  public static final String USER = "app";

  private final String key;
  private final String password;
  private final List<String> options;
  private final String uriOptions;

  private SetAccess(String key, String password, List<String> options, String uriOptions) {
    this.key = key;
    this.password = password;
    this.options = options;
    this.uriOptions = uriOptions;
  }

  /** Members and clients have to log in; the key file is written to the directory. */
  public static SetAccess withLogins(Path directory) throws IOException {
    String key = secret();
    Path file =
        Files.createFile(
            Files.createDirectories(directory).resolve("keyfile"),
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    Files.writeString(file, key);
    return new SetAccess(key, secret(), List.of("--auth", "--keyFile", file.toString()), "");
  }

  private static String secret() {
    return UUID.randomUUID().toString().replace("-", "");
  }

  /** Returns this access with TLS required, and the same certificate for all members. */
  public SetAccess withTls(Path ca, Path certificate) {
    List<String> more = new ArrayList<>(options);
    more.addAll(List.of("--tlsMode", "requireTLS", "--tlsAllowConnectionsWithoutCertificates"));
    more.addAll(List.of("--tlsCAFile", ca.toString()));
    more.addAll(List.of("--tlsCertificateKeyFile", certificate.toString()));
    return new SetAccess(key, password, more, "&tlsCAFile=" + ca);
  }

  /** The password of the application's user. */
  public String password() {
    return password;
  }

  boolean needsLogin() {
    return key != null;
  }

  /** The options of every node. */
  public List<String> options() {
    return options;
  }

  /** The command that creates the application's user. */
  Document createUser() {
    return new Document("createUser", USER)
        .append("pwd", password)
        .append("roles", List.of("readWriteAnyDatabase", "dbAdminAnyDatabase"));
  }

  /**
   * The application's URI.
   *
   * @param rest what follows the scheme, with at least one option
   */
  String uri(String rest) {
    return needsLogin()
        ? "tapdb://" + USER + ":" + password + "@" + rest + "&authSource=admin" + uriOptions
        : "tapdb://" + rest + uriOptions;
  }

  /** The URI for a client that may do everything. */
  TapUri ofControl(String rest) {
    TapUri uri = TapUri.parse(uri(rest));
    return needsLogin()
        ? uri.withCredentials("__system", key).withOption("authSource", "local")
        : uri;
  }
}
