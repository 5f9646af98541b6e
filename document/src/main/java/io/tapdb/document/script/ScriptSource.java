// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.script;

import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Value;

/** The text of a script, which clients send as a string or as BSON's type for code. */
public final class ScriptSource {
  /** Why a node refuses a script. */
  public static final String TURNED_OFF =
      "server-side JavaScript is turned off; to turn it on, start each member with --javascript or"
          + " with security.javascriptEnabled: true";

  private ScriptSource() {}

  public static boolean is(Value value) {
    return value.isString() || value.type() == BsonTypes.CODE;
  }

  /** The text of a value that {@link #is} a script. */
  public static String of(Value value) {
    return value.withType(BsonTypes.STRING).string();
  }

  public static Value asCode(String source) {
    return Value.of(source).withType(BsonTypes.CODE);
  }
}
