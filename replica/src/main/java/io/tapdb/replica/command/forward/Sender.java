// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.command.forward;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.replica.auth.access.AccessControl;
import io.tapdb.replica.command.Arguments;
import io.tapdb.replica.identity.Author;
import io.tapdb.replica.identity.Identity;
import io.tapdb.replica.port.Connection;
import java.util.Set;

/**
 * Describes the client of a forwarded request. The description names a user and has no privileges:
 * the primary looks these up in its own data, which may be newer.
 */
final class Sender {
  private static final Set<String> FIELDS = Set.of("user", "member", "remote", "local", "metadata");

  private Sender() {}

  static Doc describe(Connection client, Identity identity) {
    return new DocWriter()
        .put("user", Author.of(identity).encode())
        .put("member", identity.isMember())
        .put("remote", client.remote())
        .put("local", client.local())
        .put("metadata", client.clientMetadata())
        .build();
  }

  /**
   * A connection that stands for the described client on this member.
   *
   * @param carrier the connection on which the description has arrived
   */
  static Connection standIn(Doc description, Connection carrier, AccessControl access) {
    Arguments sender = Arguments.part("sender", description, FIELDS);
    Connection client = new Connection(carrier.id(), sender.requiredString("remote"));
    client.local(sender.string("local", ""));
    client.clientMetadata(sender.document("metadata", Doc.EMPTY));
    client.askForTimes();
    client.identity(
        sender.flag("member", false)
            ? carrier.identity()
            : access.identityOf(Author.decode(sender.value("user")), client));
    return client;
  }
}
