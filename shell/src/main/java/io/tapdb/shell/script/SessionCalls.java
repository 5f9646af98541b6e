// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.script;

import io.tapdb.driver.TapReadPreference;
import io.tapdb.driver.TapSession;
import io.tapdb.driver.TapTransactionOptions;
import io.tapdb.shell.script.HostFunctions.HostCall;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonValue;
import org.graalvm.polyglot.Value;

/** Sessions and transactions. The first argument is the connection in its session. */
final class SessionCalls {
  private final ScriptArguments crossing;

  private SessionCalls(ScriptArguments crossing) {
    this.crossing = crossing;
  }

  static void addTo(HostFunctions table, ScriptArguments crossing) {
    SessionCalls calls = new SessionCalls(crossing);
    table.add("startSession", calls::startSession);
    table.add("sessionId", calls.value(TapSession::id));
    table.add("operationTime", calls.value(TapSession::operationTime));
    table.add("clusterTime", calls.value(TapSession::clusterTime));
    table.add("advanceSession", calls::advance);
    table.add("endSession", action(TapSession::close));
    table.add("startTransaction", calls::startTransaction);
    table.add("hasActiveTransaction", arguments -> session(arguments).hasActiveTransaction());
    table.add("commitTransaction", action(TapSession::commitTransaction));
    table.add("abortTransaction", action(TapSession::abortTransaction));
  }

  private static TapSession session(Value[] arguments) {
    return ScriptArguments.client(arguments[0]).session();
  }

  private HostCall value(Function<TapSession, BsonValue> property) {
    return arguments -> crossing.toScript(property.apply(session(arguments)));
  }

  private static HostCall action(Consumer<TapSession> call) {
    return arguments -> {
      call.accept(session(arguments));
      return null;
    };
  }

  private Object startSession(Value[] arguments) {
    ShellClient client = ScriptArguments.client(arguments[0]);
    BsonDocument options = crossing.options(arguments[1]);
    TapTransactionOptions defaults = new TapTransactionOptions();
    for (Map.Entry<String, BsonValue> option : options.entrySet()) {
      String name = option.getKey();
      BsonValue value = option.getValue();
      switch (name) {
        case "causalConsistency", "snapshot" -> OptionReader.truth(name, value);
        case "readConcern", "writeConcern", "readPreference" ->
            client = client.with(new BsonDocument(name, value));
        case "retryWrites" -> requireRetries(value);
        case "defaultTransactionOptions" ->
            defaults = transactionOptions(OptionReader.document(name, value));
        default -> throw new IllegalArgumentException("A session has no option '" + name + "'");
      }
    }
    return client.startSession(kind(options), defaults);
  }

  private static TapSession.Kind kind(BsonDocument options) {
    if (options.getBoolean("snapshot", BsonBoolean.FALSE).getValue()) {
      return TapSession.Kind.SNAPSHOT;
    }
    return options.getBoolean("causalConsistency", BsonBoolean.TRUE).getValue()
        ? TapSession.Kind.CAUSAL
        : TapSession.Kind.PLAIN;
  }

  private static void requireRetries(BsonValue value) {
    if (!OptionReader.truth("retryWrites", value)) {
      throw new IllegalArgumentException(
          "retryWrites=false applies to a whole connection: set it in the URI");
    }
  }

  private Object startTransaction(Value[] arguments) {
    session(arguments).startTransaction(transactionOptions(crossing.options(arguments[1])));
    return null;
  }

  private static TapTransactionOptions transactionOptions(BsonDocument options) {
    TapTransactionOptions all = new TapTransactionOptions();
    for (Map.Entry<String, BsonValue> option : options.entrySet()) {
      String name = option.getKey();
      BsonValue value = option.getValue();
      switch (name) {
        case "readConcern" -> all = all.readConcern(OptionReader.readConcern(options));
        case "writeConcern" -> all = all.writeConcern(OptionReader.writeConcern(options));
        case "maxCommitTimeMS" ->
            all = all.maxCommitTime(OptionReader.number(name, value), TimeUnit.MILLISECONDS);
        case "readPreference" -> requirePrimary(OptionReader.readPreference(value));
        default -> throw new IllegalArgumentException("A transaction has no option '" + name + "'");
      }
    }
    return all;
  }

  private static void requirePrimary(TapReadPreference preference) {
    if (!preference.equals(TapReadPreference.PRIMARY)) {
      throw new IllegalArgumentException(
          "The read preference in a transaction must be primary, not " + preference.mode());
    }
  }

  private Object advance(Value[] arguments) {
    BsonValue operationTime = crossing.value(arguments[1]);
    BsonValue clusterTime = crossing.value(arguments[2]);
    session(arguments)
        .advance(
            operationTime.isNull() ? null : operationTime.asTimestamp(),
            clusterTime.isNull() ? null : clusterTime.asDocument());
    return null;
  }
}
