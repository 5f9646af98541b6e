// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.member;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.election.config.ConfigLevel;
import io.tapdb.election.config.HostPort;
import io.tapdb.replica.compare.Comparison;
import io.tapdb.replica.peer.PeerStream;
import io.tapdb.replica.peer.Peers;
import io.tapdb.replica.peer.StreamListener;
import io.tapdb.replica.port.Dispatcher;
import java.util.Set;
import java.util.function.Consumer;

/**
 * How version 0.1.0 treats what later versions have: host names, transactions, streams and
 * comparisons.
 */
final class FirstVersion {
  /** A command that no version has. */
  private static final Doc UNKNOWN = new DocWriter().put("unknown", 1).build();

  private FirstVersion() {}

  /** It ignores a sender's address that begins with a blank, and refuses what it does not have. */
  static Dispatcher receiving(Dispatcher node) {
    return (connection, database, bytes, sink) ->
        node.dispatch(connection, database, received(new Doc(bytes)).toByteArray(), sink);
  }

  private static Doc received(Doc command) {
    if (command.has("startTransaction")
        || command.has("changeStreamPreAndPostImages")
        || command.has(Comparison.RANGE_COMMAND)
        || command.has(Comparison.RESULTS_COMMAND)
        || isStream(command)) {
      return UNKNOWN;
    }
    Value from = command.get("from");
    if (!from.isString() || !from.string().startsWith(" ")) {
      return command;
    }
    DocWriter received = new DocWriter();
    FieldCursor each = command.fields();
    while (each.next()) {
      received.put(each.name(), each.name().equals("from") ? Value.of("") : each.value());
    }
    return received.build();
  }

  private static boolean isStream(Doc command) {
    Value pipeline = command.get("pipeline");
    Value first = pipeline.isArray() ? pipeline.doc().get("0") : Value.MISSING;
    return first.isDocument() && first.doc().has("$changeStream");
  }

  /** It stops when it connects to a name that its library refuses. */
  static Peers connecting(Peers peers) {
    return new Peers() {
      @Override
      public void call(HostPort to, Doc command, long timeoutMillis, ReplyListener listener) {
        checkName(to);
        peers.call(to, command, timeoutMillis, listener);
      }

      @Override
      public PeerStream open(HostPort to, Doc opening, StreamListener listener) {
        checkName(to);
        return peers.open(to, opening, listener);
      }

      @Override
      public void probe(HostPort to, long timeoutMillis, Consumer<Probe> result) {
        peers.probe(to, timeoutMillis, result);
      }

      @Override
      public void onLost(Consumer<HostPort> listener) {
        peers.onLost(listener);
      }

      @Override
      public void retain(Set<HostPort> members) {
        peers.retain(members);
      }
    };
  }

  private static void checkName(HostPort to) {
    if (!ConfigLevel.isUsableByAll(to)) {
      throw new IllegalArgumentException("Invalid host or port: " + to);
    }
  }
}
