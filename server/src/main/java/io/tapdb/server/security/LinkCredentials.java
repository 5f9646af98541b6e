// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.security;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Value;
import io.tapdb.replica.parameter.Parameter;
import io.tapdb.replica.slow.Secrets;
import io.tapdb.server.peer.LinkNetwork;
import io.tapdb.server.peer.RemoteLogin;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The credentials with which links log in to other sets. They are parameters of each node, so no
 * password gets into the data, the oplog or a backup. Thread-safe.
 */
final class LinkCredentials {
  private final Parameter<String> user =
      new Parameter<>(
          "clusterReplicationExecutionUsername", "", true, LinkCredentials::text, Value::of);

  private final Parameter<String> password =
      new Parameter<>(
          "clusterReplicationExecutionPassword",
          "",
          true,
          LinkCredentials::text,
          secret -> Value.of(secret.isEmpty() ? "" : Secrets.MASK));

  private final Parameter<Stored> file =
      new Parameter<>(
          "linkCredentialsFile",
          new Stored("", Map.of()),
          true,
          LinkCredentials::read,
          stored -> Value.of(stored.path()));

  private record Stored(String path, Map<String, LinkNetwork.Way> byName) {}

  List<Parameter<?>> parameters() {
    return List.of(user, password, file);
  }

  /** Sets what is called when a credential has changed. */
  void onChange(Runnable listener) {
    parameters().forEach(each -> each.onSet(any -> listener.run()));
  }

  private static String text(Value given) {
    if (!given.isString()) {
      throw new TapdbException(ErrorCode.BAD_VALUE, "must be a string");
    }
    return given.string();
  }

  private static Stored read(Value given) {
    String path = text(given);
    try {
      return new Stored(path, path.isEmpty() ? Map.of() : CredentialsFile.read(Path.of(path)));
    } catch (IOException | InvalidPathException unusable) {
      throw new TapdbException(ErrorCode.BAD_VALUE, "cannot be used: " + unusable.getMessage());
    }
  }

  /**
   * The login that a route names, and the TLS of its own files, or null if it has none.
   *
   * @throws TapdbException if there is no such credential
   */
  LinkNetwork.Way find(String name) {
    if (name.isEmpty()) {
      return new LinkNetwork.Way(
          user.get().isEmpty() ? null : new RemoteLogin(user.get(), password.get(), "admin"), null);
    }
    LinkNetwork.Way found = file.get().byName().get(name);
    if (found == null) {
      throw new TapdbException(
          ErrorCode.AUTHENTICATION_FAILED,
          "the target has no credential '" + name + "'; add it to its " + file.name());
    }
    return found;
  }
}
