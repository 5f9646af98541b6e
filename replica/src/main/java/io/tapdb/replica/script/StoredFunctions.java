// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.script;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.Operation;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.Reads;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.replica.port.RunningOperation;

/** Reads {@code system.js}, whose documents each give a script one global variable. */
final class StoredFunctions {
  private static final int MAX_BYTES = 16 << 20;

  private StoredFunctions() {}

  /** The newest values of a database, by name. It needs no privilege to read them. */
  static Doc read(Reads reads, String database, RunningOperation request) {
    Namespace namespace = new Namespace(database, Namespace.FUNCTIONS);
    FindRequest all =
        FindRequest.of(namespace, Doc.EMPTY, new FindRequest.Options(false, false, true, 0));
    // the plan and the counts of the request are those of its own query
    Operation reading = () -> request.checkForInterrupt();
    DocWriter values = new DocWriter();
    reads
        .find(all, false, reading)
        .drain(
            reading,
            document -> {
              check(document, values.size());
              request.memory().grow(2L * document.length(), "stored functions");
              values.put(document.get("_id").string(), document.get("value"));
            });
    return values.build();
  }

  private static void check(Doc document, int bytesBefore) {
    Value name = document.get("_id");
    if (!name.isString() || name.string().indexOf('\0') >= 0) {
      throw new TapdbException(
          AnyErrorCode.of(10209), "in system.js, a name has to be a string: _id: " + name);
    }
    if (!document.has("value")) {
      throw new TapdbException(
          AnyErrorCode.of(10210), "in system.js, the value of " + name + " has to be set");
    }
    if (bytesBefore + document.length() > MAX_BYTES) {
      throw new TapdbException(
          ErrorCode.EXCEEDED_MEMORY_LIMIT, "scripts can load at most 16 MB from system.js");
    }
  }
}
