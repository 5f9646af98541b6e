// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.overload;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import java.util.Set;

/**
 * What matters of a reply.
 *
 * @param code 0 for a result, else the code of the refusal or of the first failed statement
 * @param cursor the id of the cursor if it has more, else 0
 * @param namespace the cursor's database and collection
 */
record Answer(int code, String message, long cursor, String namespace) {
  static final Answer RESULT = new Answer(0, "", 0, "");

  /** The code of an unexpected exception. */
  static final int INTERNAL_ERROR = 1;

  /** The node has ended a call without a reply, for lack of room. */
  static final int CALL_REFUSED = -1;

  private static final Set<Integer> LACK_OF_ROOM = Set.of(146, 402, 433);
  private static final int MAX_MESSAGE_LENGTH = 400;

  static Answer of(Doc reply) {
    if (Numbers.toLong(reply.get("ok")) != 1) {
      return ofError(reply);
    }
    if (reply.has("writeErrors")) {
      return ofError(reply.get("writeErrors").doc().get("0").doc());
    }
    Value cursor = reply.get("cursor");
    return cursor.isDocument()
        ? new Answer(0, "", Numbers.toLong(cursor.doc().get("id")), cursor.doc().get("ns").string())
        : RESULT;
  }

  private static Answer ofError(Doc error) {
    Value code = error.get("code");
    Value message = error.get("errmsg");
    return code.isNumber() && message.isString() && !message.string().isBlank()
        ? failure((int) Numbers.toLong(code), message.string())
        : failure(INTERNAL_ERROR, "no code or no message: " + error);
  }

  static Answer failure(int code, String message) {
    return new Answer(
        code, message.substring(0, Math.min(message.length(), MAX_MESSAGE_LENGTH)), 0, "");
  }

  /** Whether the request found no room, which it may find when other clients hold less. */
  boolean isLackOfRoom() {
    return LACK_OF_ROOM.contains(code);
  }

  @Override
  public String toString() {
    return code == 0 ? "a result" : "error " + code + ": " + message;
  }
}
