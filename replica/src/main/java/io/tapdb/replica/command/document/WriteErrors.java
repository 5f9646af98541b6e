// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.command.document;

import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.request.WriteError;
import java.util.ArrayList;
import java.util.List;

/** The errors of single statements in the reply to a batch. */
final class WriteErrors {
  /** Later messages are left out, to limit the size of a reply. */
  static final int MAX_MESSAGE_BYTES = 1 << 20;

  /** And so are the further fields of later errors, such as the values of a duplicate key. */
  static final int MAX_DETAIL_BYTES = 8 << 20;

  private final List<WriteError> errors = new ArrayList<>();
  private long messageBytes;
  private long detailBytes;

  /** Keeps only what the reply will have: a message may quote a large value. */
  void add(int index, TapdbException error) {
    String message = messageBytes > MAX_MESSAGE_BYTES ? "" : error.getMessage();
    Doc details = detailBytes > MAX_DETAIL_BYTES ? Doc.EMPTY : error.details();
    messageBytes += message.length();
    detailBytes += details.length();
    errors.add(new WriteError(index, new TapdbException(error.code(), message, details)));
  }

  void addAll(List<WriteError> more) {
    more.forEach(each -> add(each.index(), each.error()));
  }

  boolean isEmpty() {
    return errors.isEmpty();
  }

  void write(DocWriter reply) {
    if (errors.isEmpty()) {
      return;
    }
    reply.openArray("writeErrors");
    for (WriteError each : errors) {
      reply
          .addOpen()
          .put("index", each.index())
          .put("code", each.error().code().code())
          .copyAll(each.error().details())
          .put("errmsg", each.error().getMessage())
          .close();
    }
    reply.close();
  }
}
