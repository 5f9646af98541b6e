// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.script;

import io.tapdb.driver.TapCollection;
import io.tapdb.driver.TapSession;
import java.util.List;
import java.util.Locale;
import org.bson.BsonDocument;
import org.bson.BsonValue;
import org.graalvm.polyglot.Value;

/**
 * Converts values between Java and JavaScript, and reads the arguments that most functions share.
 *
 * @param reader from JavaScript
 * @param writer to JavaScript
 */
record ScriptArguments(JsReader reader, JsWriter writer) {
  Object toScript(BsonValue value) {
    return value == null ? null : writer.write(value);
  }

  BsonValue value(Value argument) {
    return reader.read(argument);
  }

  BsonDocument document(Value argument, String what) {
    return reader.readDocument(argument, what);
  }

  /** The options argument, which may be missing, without the options that are null or undefined. */
  BsonDocument options(Value argument) {
    BsonDocument options =
        argument.isNull() ? new BsonDocument() : reader.readDocument(argument, "The options");
    options.values().removeIf(BsonValue::isNull);
    return options;
  }

  static ShellClient client(Value argument) {
    return argument.asHostObject();
  }

  /** The collection named by the first three arguments. */
  static TapCollection<BsonDocument> collection(Value[] arguments) {
    return client(arguments[0]).collection(arguments[1].asString(), arguments[2].asString());
  }

  /** The same collection, with the concerns from the options. */
  static TapCollection<BsonDocument> collection(Value[] arguments, BsonDocument options) {
    TapCollection<BsonDocument> collection = collection(arguments);
    TapSession session = client(arguments[0]).session();
    if (session != null && session.hasActiveTransaction()) {
      refuseConcerns(options);
    }
    if (options.containsKey("writeConcern")) {
      collection = collection.withWriteConcern(OptionReader.writeConcern(options));
    }
    if (options.containsKey("readConcern")) {
      collection = collection.withReadConcern(OptionReader.readConcern(options));
    }
    if (options.containsKey("readPreference")) {
      collection =
          collection.withReadPreference(OptionReader.readPreference(options.get("readPreference")));
    }
    return collection;
  }

  private static void refuseConcerns(BsonDocument options) {
    for (String name : List.of("readConcern", "writeConcern", "readPreference")) {
      if (options.containsKey(name)) {
        throw new IllegalArgumentException(
            "Cannot set "
                + name.replaceAll("([A-Z])", " $1").toLowerCase(Locale.ROOT)
                + " after starting a transaction: use the options of startTransaction");
      }
    }
  }
}
