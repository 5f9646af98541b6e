// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.sync;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.write.EntryTimer;
import io.tapdb.engine.write.ParsedLogEntry;
import io.tapdb.replica.parameter.Parameters;
import io.tapdb.replica.port.NodeClock;
import io.tapdb.replica.port.NodeLog;
import java.util.random.RandomGenerator;

/**
 * Counts the entries that a secondary applies and logs the slow ones, whatever the log and
 * profiling levels are, but only at the configured sample rate. Thread-safe.
 */
public record SlowApplyLog(
    Parameters parameters,
    NodeClock clock,
    NodeLog log,
    RandomGenerator random,
    DataMetrics metrics)
    implements EntryTimer {
  private static final int LOG_APPLIED = 51_801;
  private static final long NANOS_PER_MILLI = 1_000_000;
  private static final int SHOWN_CHARACTERS = 2000;

  @Override
  public long nanos() {
    return clock.nanos();
  }

  @Override
  public void took(ParsedLogEntry entry, long nanos) {
    switch (entry.kind()) {
      case 'i' -> metrics.insertsApplied.increment();
      case 'u' -> metrics.updatesApplied.increment();
      case 'd' -> metrics.deletesApplied.increment();
      case 'c' -> metrics.commandsApplied.increment();
      default -> {}
    }
    if (nanos >= parameters.slowOpThresholdMs.get() * NANOS_PER_MILLI
        && random.nextDouble() < parameters.slowOpSampleRate.get()) {
      report(entry, nanos / NANOS_PER_MILLI);
    }
  }

  /** The entry is a part of the line's message, where the log itself hides nothing. */
  private Doc withoutSecrets(Doc entry) {
    // users' keys are in admin, and so are transactions, which may change them
    Value namespace = entry.get("ns");
    boolean ofAdmin = namespace.isString() && namespace.string().startsWith("admin.");
    return ofAdmin || parameters.redactClientLogData.get() ? entry.without("o", "o2") : entry;
  }

  private void report(ParsedLogEntry entry, long millis) {
    String text = Json.beginning(Value.of(withoutSecrets(entry.entry())), SHOWN_CHARACTERS + 1);
    String shown =
        text.length() > SHOWN_CHARACTERS ? text.substring(0, SHOWN_CHARACTERS) + "…" : text;
    log.info(
        NodeLog.Component.REPL,
        LOG_APPLIED,
        "applied op: " + shown + " took " + millis + "ms",
        new DocWriter(32).put("durationMillis", millis));
  }
}
