// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.user;

import io.tapdb.replica.port.UserRequests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** The requests about users that a node finds in its environment and in its data directory. */
public final class OperatorRequests implements UserRequests {
  private static final String NAME = "TAPDB_INITDB_ROOT_USERNAME";
  private static final String PASSWORD = "TAPDB_INITDB_ROOT_PASSWORD";
  private static final String PASSWORD_FILE = "TAPDB_INITDB_ROOT_PASSWORD_FILE";

  private final Map<String, String> environment;
  private final ResetFile reset;

  public OperatorRequests(Map<String, String> environment, Path dataDirectory) {
    this.environment = environment;
    this.reset = new ResetFile(dataDirectory);
  }

  @Override
  public Optional<FirstUser> firstUser() throws IOException {
    String name = environment.getOrDefault(NAME, "");
    String password = environment.getOrDefault(PASSWORD, "");
    String file = environment.getOrDefault(PASSWORD_FILE, "");
    if (name.isEmpty() && password.isEmpty() && file.isEmpty()) {
      return Optional.empty();
    }
    if (name.isEmpty() || password.isEmpty() == file.isEmpty()) {
      throw new IOException(
          "the first user needs " + NAME + " and either " + PASSWORD + " or " + PASSWORD_FILE);
    }
    return Optional.of(new FirstUser(name, file.isEmpty() ? password : passwordIn(Path.of(file))));
  }

  /** The first line of a file. */
  public static String passwordIn(Path file) throws IOException {
    String line;
    try (var reader = Files.newBufferedReader(file)) {
      line = reader.readLine();
    } catch (IOException unreadable) {
      throw new IOException(
          "the password file " + file + " is missing, may not be read, or is not UTF-8",
          unreadable);
    }
    if (line == null || line.isEmpty()) {
      throw new IOException("the first line of the password file " + file + " is empty");
    }
    return line;
  }

  @Override
  public Optional<Reset> reset() throws IOException {
    return reset.read();
  }

  @Override
  public void removeReset() throws IOException {
    reset.remove();
  }
}
