// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.script;

import io.tapdb.driver.TapChangeStream;
import io.tapdb.driver.TapWatch;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.bson.BsonDocument;
import org.bson.BsonValue;
import org.graalvm.polyglot.Value;

/** Change streams. Their events are read like the documents of a cursor. */
final class WatchCalls {
  private final ScriptArguments crossing;

  private WatchCalls(ScriptArguments crossing) {
    this.crossing = crossing;
  }

  static void addTo(HostFunctions table, ScriptArguments crossing) {
    WatchCalls calls = new WatchCalls(crossing);
    table.add("watch", calls::watch);
    table.add(
        "streamAcknowledge",
        arguments -> {
          stream(arguments).acknowledge();
          return null;
        });
    table.add("streamHasEnded", arguments -> stream(arguments).isExhausted());
    table.add("streamToken", arguments -> crossing.toScript(stream(arguments).resumeToken()));
  }

  private static TapChangeStream<?> stream(Value[] arguments) {
    OpenStream open = arguments[0].asHostObject();
    return open.stream();
  }

  private Object watch(Value[] arguments) {
    BsonDocument options = crossing.options(arguments[4]);
    List<BsonDocument> pipeline =
        OptionReader.documents("The pipeline", crossing.value(arguments[3]));
    ShellClient client = ScriptArguments.client(arguments[0]).with(options);
    TapWatch<?> watch = watch(client, arguments[1], arguments[2], pipeline);
    options.forEach((name, value) -> set(watch, name, value));
    return new OpenStream(watch.open());
  }

  private static TapWatch<?> watch(
      ShellClient client, Value database, Value collection, List<BsonDocument> pipeline) {
    if (database.isNull()) {
      return client.watch(pipeline);
    }
    return collection.isNull()
        ? client.database(database.asString()).watch(pipeline)
        : client.collection(database.asString(), collection.asString()).watch(pipeline);
  }

  private static void set(TapWatch<?> watch, String name, BsonValue value) {
    switch (name) {
      case "fullDocument" -> watch.fullDocument(OptionReader.text(name, value));
      case "fullDocumentBeforeChange" ->
          watch.fullDocumentBeforeChange(OptionReader.text(name, value));
      case "name" -> watch.name(OptionReader.text(name, value));
      case "resumeAfter" -> watch.resumeAfter(OptionReader.document(name, value));
      case "startAfter" -> watch.startAfter(OptionReader.document(name, value));
      case "startAtOperationTime" -> {
        if (!value.isTimestamp()) {
          throw new IllegalArgumentException("The option '" + name + "' must be a Timestamp");
        }
        watch.startAtOperationTime(value.asTimestamp());
      }
      case "showExpandedEvents" -> watch.showExpandedEvents(OptionReader.truth(name, value));
      case "maxAwaitTimeMS" ->
          watch.maxAwaitTime(OptionReader.number(name, value), TimeUnit.MILLISECONDS);
      case "batchSize" -> watch.batchSize((int) OptionReader.number(name, value));
      case "comment", "collation" -> watch.field(name, value);
      case "readConcern", "readPreference" -> {
        // set on the client
      }
      default -> throw new IllegalArgumentException("A change stream has no option '" + name + "'");
    }
  }
}
