// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.cluster;

import io.tapdb.driver.TapCommandException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import org.bson.Document;

/** The secrets of a local set with access control, in files that only their owner can read. */
final class LocalAccess {
  /** The first user, in the database {@code admin}. */
  static final String USER = "root";

  private static final SecureRandom RANDOM = new SecureRandom();
  private static final int KEY_BYTES = 96;
  private static final int PASSWORD_BYTES = 18;

  private final Path directory;

  LocalAccess(Path directory) {
    this.directory = directory;
  }

  /** The file with the password of the first user, if that was created here. */
  Path passwordFile() {
    return directory.resolve("password");
  }

  /** The options of all members; creates their key if there is none. */
  List<String> options() throws IOException {
    Path keyFile = directory.resolve("keyfile");
    if (!Files.exists(keyFile)) {
      Path written = secretFile(Base64.getEncoder().encodeToString(random(KEY_BYTES)));
      Files.move(written, keyFile, StandardCopyOption.ATOMIC_MOVE);
    }
    return List.of("--auth", "--keyFile", keyFile.toString());
  }

  /** Creates the first user, unless the set has users. */
  void createUserOnce(LocalMember primary) throws IOException {
    if (Files.exists(passwordFile())) {
      return;
    }
    // without punctuation, so that it fits in a URI and on a command line
    String password =
        Base64.getEncoder().encodeToString(random(PASSWORD_BYTES)).replaceAll("[+/]", "0");
    Files.move(secretFile(password), passwordFile(), StandardCopyOption.ATOMIC_MOVE);
    Document create =
        new Document("createUser", USER).append("pwd", password).append("roles", List.of("root"));
    try {
      if (primary.ask(create, LocalMember.LONG_TIMEOUT_MILLIS) == null) {
        throw new ClusterFailure(
            "the primary did not confirm the user " + USER + "; its log is " + primary.log());
      }
    } catch (TapCommandException refused) {
      Files.delete(passwordFile());
      if (refused.code() != LocalMember.UNAUTHORIZED) {
        throw new ClusterFailure("the user " + USER + " was not created: " + refused.getMessage());
      }
    }
  }

  private Path secretFile(String secret) throws IOException {
    Path file =
        Files.createTempFile(
            directory,
            "secret",
            ".tmp",
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    return Files.writeString(file, secret + "\n");
  }

  private static byte[] random(int length) {
    byte[] bytes = new byte[length];
    RANDOM.nextBytes(bytes);
    return bytes;
  }
}
