// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.backup;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.tools.definitions.Endpoint;
import io.tapdb.tools.definitions.Readers;
import java.util.List;
import java.util.function.Supplier;

/** Says what replacing collections does to the links and named readers that read them. */
record Disturbances(Endpoint set, Terminal terminal) {
  /** Prints a line for each of them. */
  void announce(List<Namespace> replaced) {
    Readers all = replaced.isEmpty() ? null : ask(() -> Readers.ofAll(set));
    for (Namespace collection : replaced) {
      Readers readers = all == null ? ask(() -> Readers.ofOne(set, collection)) : all;
      if (readers == null) {
        terminal.say(
            "Replacing \""
                + collection
                + "\" stops its mirrors and ends the streams of its named readers;"
                + " listing them needs the privilege collStats");
      } else {
        readers
            .of(collection)
            .forEach(reader -> terminal.say("Replacing \"" + collection + "\" " + effect(reader)));
      }
    }
  }

  /** Null if the set does not tell. */
  private static Readers ask(Supplier<Readers> question) {
    try {
      return question.get();
    } catch (TapdbException refused) {
      if (refused.code() == ErrorCode.UNAUTHORIZED
          || refused.code() == ErrorCode.COMMAND_NOT_FOUND) {
        return null;
      }
      throw refused;
    }
  }

  private static String effect(Readers.Reader reader) {
    String name = '"' + reader.name() + '"';
    return switch (reader.kind()) {
      case MIRROR ->
          "stops the mirror " + name + "; startReplication gives it the restored documents";
      case SOURCE -> "makes the source into " + name + " go on with the restored documents";
      case LINK ->
          "affects the link into "
              + name
              + ": a source goes on, a mirror stops until startReplication";
      case REMOTE ->
          "affects "
              + name
              + " in another set: a source or a replica goes on, a mirror stops until startReplication";
      case NAMED -> "ends the stream of the named reader " + name + " with an invalidate event";
    };
  }
}
