// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.shape;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.request.DeleteResult;
import io.tapdb.engine.request.InsertResult;
import io.tapdb.engine.request.UpdateResult;
import io.tapdb.replica.port.OperationTimes;
import io.tapdb.replica.port.RunningOperation;
import java.util.List;
import java.util.Map;

/**
 * Counts the statements of an update, a delete or a bulk write, each under its own shape. Each has
 * the time and the work since the one before it ended. Only one thread at a time uses it.
 */
public final class CountedStatements {
  /** The names that a bulk write has for the fields of a statement. */
  private static final Map<String, String> IN_BULK =
      Map.of("q", "filter", "u", "updateMods", "c", "constants");

  private final QueryStats stats;
  private final RunningOperation request;
  private final List<Doc> statements;
  private final long fingerprint;
  private long nanosBefore;
  private long workingBefore;
  private long keysBefore;
  private long documentsBefore;
  private long planningBefore;

  CountedStatements(QueryStats stats, RunningOperation request, List<Doc> statements) {
    this.stats = stats;
    this.request = request;
    this.statements = statements;
    this.fingerprint = QueryStats.fingerprint(request);
  }

  /**
   * Counts the statement at an index, or the inserts that begin there, with the engine's result.
   */
  public void succeeded(int index, Namespace namespace, Object result) {
    Execution done = next();
    boolean repeated;
    switch (result) {
      case UpdateResult update -> {
        done.matched = update.matched();
        done.modified = update.modified();
        done.upserted = update.upsertedId().isMissing() ? 0 : 1;
        repeated = update.repeated();
      }
      case DeleteResult delete -> {
        done.deleted = delete.removed();
        repeated = delete.repeated();
      }
      case InsertResult insert -> {
        done.inserted = insert.inserted();
        repeated = !insert.repeated().isEmpty();
      }
      default -> throw new IllegalArgumentException("not the result of a statement: " + result);
    }
    if (!repeated) {
      count(statements.get(index), namespace, done);
    }
  }

  /** Counts a statement that has failed, if it was stopped for what it cost. */
  public void failed(int index, Namespace namespace, RuntimeException failure) {
    Execution done = next();
    if (QueryStats.wasStopped(done, failure)) {
      count(statements.get(index), namespace, done);
    }
  }

  private Execution next() {
    Execution done = QueryStats.scratch().of(request);
    long nanos = request.runningNanos();
    long working = request.times().nanos(OperationTimes.Part.PLAN);
    done.endNanos = request.startNanos() + nanos;
    done.nanos = nanos - nanosBefore;
    done.firstResponseNanos = done.nanos;
    done.workingNanos = working - workingBefore;
    done.keys -= keysBefore;
    done.documents -= documentsBefore;
    done.planning -= planningBefore;
    nanosBefore = nanos;
    workingBefore = working;
    keysBefore += done.keys;
    documentsBefore += done.documents;
    planningBefore += done.planning;
    done.markAsWrite();
    return done;
  }

  private void count(Doc statement, Namespace namespace, Execution done) {
    if (!stats.takes(done)) {
      return;
    }
    boolean isBulk = !statement.has("q");
    String command = (isBulk ? statement : request.command()).firstName();
    done.statements = command.equals("update") ? statements.size() : 0;
    long own = Fingerprint.of(fingerprint, statement);
    if (isBulk) {
      own = Fingerprint.mix(Fingerprint.mix(own, namespace.database()), namespace.collection());
    }
    if (!stats.addIfKnown(own, done, request)) {
      Doc client = request.connection().clientMetadata();
      stats.add(
          own, () -> ShapeKey.of(namespace, command, name -> field(statement, name), client), done);
    }
  }

  private Value field(Doc statement, String name) {
    Value value = statement.get(name);
    if (name.equals("multi") && statement.has("limit")) {
      return Value.of(Numbers.toDouble(statement.get("limit")) == 0);
    }
    if (value.isNullish() && (name.equals("multi") || name.equals("upsert"))) {
      return Value.FALSE;
    }
    if (value.isMissing()) {
      return IN_BULK.containsKey(name)
          ? statement.get(IN_BULK.get(name))
          : request.command().get(name);
    }
    return value;
  }
}
