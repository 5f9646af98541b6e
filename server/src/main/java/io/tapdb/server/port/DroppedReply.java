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

  /** Drivers open a change stream again after these errors, at its last token. */
  private static final Doc OF_NEXT_EVENTS = labelled("ResumableChangeStreamError");

  private static final Doc OF_FIRST_EVENTS = labelled("SystemOverloadedError", "RetryableError");

  private DroppedReply() {}

  private static Doc labelled(String... labels) {
    DocWriter error = new DocWriter().copyAll(ERROR).openArray("errorLabels");
    for (String each : labels) {
      error.add(each);
    }
    return error.close().build();
  }

  /** Returns the error, and kills the reply's cursor, which would go on after a missing batch. */
  public static Doc replace(Doc reply, Dispatcher dispatcher, Connection connection) {
    killCursor(reply, dispatcher, connection);
    Value cursor = reply.get("cursor");
    if (!cursor.isDocument() || !cursor.doc().has("postBatchResumeToken")) {
      return ERROR;
    }
    return cursor.doc().has("firstBatch") ? OF_FIRST_EVENTS : OF_NEXT_EVENTS;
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
