// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.node;

import io.tapdb.engine.session.SessionId;
import io.tapdb.replica.identity.Identity;
import io.tapdb.replica.port.Connection;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The client that has opened a cursor. A session cannot stand for a client, because drivers give
 * each cursor a session of its own.
 *
 * @param application equal for the connections of one program
 * @param socket address and port of the connection
 */
public record CursorOpener(Object application, String socket, @Nullable SessionId session) {
  /** An application is a user on one host, with the same {@code client} metadata. */
  public static CursorOpener of(Connection connection, Identity user, @Nullable SessionId session) {
    String socket = connection.remote();
    String host = socket.substring(0, socket.lastIndexOf(':') + 1);
    return new CursorOpener(
        Arrays.asList(user.name(), host, connection.clientHash()), socket, session);
  }
}
