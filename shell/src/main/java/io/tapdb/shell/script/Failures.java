// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.script;

import io.tapdb.driver.TapCommandException;
import io.tapdb.driver.TapException;
import io.tapdb.driver.TapNetworkException;
import io.tapdb.driver.TapTimeoutException;
import io.tapdb.driver.TapWriteConcernException;
import io.tapdb.driver.TapWriteException;
import io.tapdb.driver.TapWriteException.WriteError;
import java.io.UncheckedIOException;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonString;
import org.bson.json.JsonParseException;

/** Converts exceptions into the documents from which the scripts create errors. */
final class Failures {
  private Failures() {}

  static BsonDocument describe(RuntimeException failure) {
    BsonDocument info = withoutCause(failure);
    return failure instanceof TapCommandException
            && failure.getCause() instanceof TapException cause
        ? info.append("cause", withoutCause(cause))
        : info;
  }

  private static BsonDocument withoutCause(RuntimeException failure) {
    return switch (failure) {
      case TapWriteException writes -> ofWrites(writes);
      case TapCommandException command -> ofServer(command);
      case TapNetworkException network -> ofClient("MongoNetworkError", network);
      case TapTimeoutException timeout -> ofClient("MongoServerSelectionError", timeout);
      case TapException other -> ofClient("MongoDriverError", other);
      case UncheckedIOException file -> FileCalls.describe(file.getCause());
      case JsonParseException json -> ofClient("SyntaxError", json);
      default -> ofClient("MongoInvalidArgumentError", failure);
    };
  }

  private static BsonDocument ofClient(String name, RuntimeException failure) {
    BsonDocument info =
        new BsonDocument("kind", new BsonString(name))
            .append("message", new BsonString(String.valueOf(failure.getMessage())));
    return failure instanceof TapException known ? info.append("errorLabels", labels(known)) : info;
  }

  private static BsonArray labels(TapException failure) {
    BsonArray labels = new BsonArray();
    failure.errorLabels().forEach(label -> labels.add(new BsonString(label)));
    return labels;
  }

  private static BsonDocument ofServer(TapCommandException failure) {
    BsonDocument info =
        new BsonDocument(
                "kind",
                new BsonString(
                    failure instanceof TapWriteConcernException ? "writeConcern" : "server"))
            .append("message", new BsonString(failure.errmsg()))
            .append("code", new BsonInt32(failure.code()))
            .append("codeName", new BsonString(failure.codeName()))
            .append("reply", failure.reply() == null ? new BsonDocument() : failure.reply());
    info.append("errorLabels", labels(failure));
    if (failure instanceof TapWriteConcernException || !failure.errInfo().isEmpty()) {
      info.append("errInfo", failure.errInfo());
    }
    if (failure instanceof TapWriteConcernException concern && concern.result() != null) {
      info.append("result", WriteReports.ofAll(concern.result()));
    }
    return info;
  }

  private static BsonDocument ofWrites(TapWriteException failure) {
    BsonArray errors = new BsonArray();
    for (WriteError error : failure.writeErrors()) {
      BsonDocument whole = new BsonDocument("index", new BsonInt32(error.index()));
      whole.putAll(error.document());
      errors.add(whole);
    }
    BsonDocument info = ofServer(failure);
    info.put("kind", new BsonString("bulkWrite"));
    return info.append("writeErrors", errors)
        .append("result", WriteReports.ofAll(failure.result()));
  }
}
