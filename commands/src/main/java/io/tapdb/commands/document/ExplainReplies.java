// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.document;

import io.tapdb.commands.admin.BuildInfoCommand;
import io.tapdb.commands.dispatch.Invocation;
import io.tapdb.commands.dispatch.QueryOptions;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.replica.parameter.QueryShape;
import io.tapdb.replica.port.ProcessFacts;

/** Replies with the explanation of a command, and with what was asked of which server. */
public record ExplainReplies(ProcessFacts process, QueryOptions options) {
  /** Together they leave room for the other fields in a document of 16 MiB. */
  private static final int ACCOUNT_BYTES = 12 << 20;

  private static final int COMMAND_BYTES = 3 << 20;

  /** Names and numbers up to this size are kept wherever there is any room. */
  private static final int SHORT_BYTES = 256;

  private static final String TRUNCATED = "(truncated)";

  void send(Invocation invocation, Doc explained, Doc account) {
    DocWriter reply = new DocWriter(Math.min(account.length(), ACCOUNT_BYTES) + 512);
    copy(account, ACCOUNT_BYTES, reply);
    if (QueryShape.existsFor(explained)) {
      reply.put(
          "queryShapeHash",
          QueryShape.hash(invocation.database(), explained, invocation.operation()));
    }
    copy(explained, COMMAND_BYTES, reply.open("command"));
    if (!explained.has("$db")) {
      reply.put("$db", invocation.database());
    }
    invocation.reply(server(reply.close()));
  }

  /**
   * Copies the fields of a document or an array into about so many bytes. If they do not fit, each
   * gets at most half of the room that is left, so that a long filter does not push out the plan.
   */
  private static void copy(Doc fields, int bytes, DocWriter into) {
    if (fields.length() <= bytes) {
      into.copyAll(fields);
      return;
    }
    int end = into.size() + bytes;
    FieldCursor field = fields.fields();
    while (field.next()) {
      Value value = field.value();
      int room = (end - into.size()) / 2 - field.name().length();
      if (room <= 0) {
        into.put(field, Value.of(TRUNCATED));
        return;
      }
      if (value.length() <= Math.max(room, SHORT_BYTES)) {
        into.copy(field);
      } else if (value.isDocument() || value.isArray()) {
        copy(
            value.doc(),
            room,
            value.isArray() ? into.openArray(field.name()) : into.open(field.name()));
        into.close();
      } else {
        into.put(field, Value.of(TRUNCATED));
      }
    }
  }

  private DocWriter server(DocWriter reply) {
    String address = process.hostAndPort();
    int colon = address.lastIndexOf(':');
    return reply
        .open("serverInfo")
        .put("host", address.substring(0, colon))
        .put("port", Integer.parseInt(address.substring(colon + 1)))
        .put("version", BuildInfoCommand.PROTOCOL_VERSION)
        .put("tapdbVersion", process.version())
        .close()
        .open("serverParameters")
        .putCount(options.parameters().sortMemoryBytes.name(), options.sortBytes(false))
        .close();
  }
}
