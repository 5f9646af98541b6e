// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.port;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.replica.port.Connection;
import io.tapdb.replica.port.Dispatcher;

/** What a client gets in place of a reply for which its connection has no room. */
public final class DroppedReply {
  private static final Doc ERROR =
      new DocWriter()
          .put("ok", 0.0)
          .put(
              "errmsg",
              "the result was dropped: too many bytes of replies wait to be read by clients; read"
                  + " replies before asking for more, or start the node with a larger --memoryMB")
          .put("code", ErrorCode.RESOURCE_EXHAUSTED.code())
          .put("codeName", ErrorCode.RESOURCE_EXHAUSTED.codeName())
          .build();

  private DroppedReply() {}

  /** Returns the error, and kills the reply's cursor, which would go on after a missing batch. */
  public static Doc replace(Doc reply, Dispatcher dispatcher, Connection connection) {
    killCursor(reply, dispatcher, connection);
    return ERROR;
  }

  /** Kills the cursor that a reply leaves open, if there is one. */
  public static void killCursor(Doc reply, Dispatcher dispatcher, Connection connection) {
    Value cursor = reply.get("cursor");
    long id = cursor.isDocument() ? Numbers.toLong(cursor.doc().get("id")) : 0;
    if (id == 0) {
      return;
    }
    String namespace = cursor.doc().get("ns").string();
    int dot = namespace.indexOf('.');
    Doc kill =
        new DocWriter()
            .put("killCursors", namespace.substring(dot + 1))
            .openArray("cursors")
            .add(Value.of(id))
            .close()
            .build();
    dispatcher.dispatch(connection, namespace.substring(0, dot), kill.toByteArray(), any -> {});
  }
}
