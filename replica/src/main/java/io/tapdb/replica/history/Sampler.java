// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.history;

import io.tapdb.document.MemoryAccount;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Numbers;
import io.tapdb.election.message.Position;
import io.tapdb.flowcontrol.FlowState;
import io.tapdb.oplog.Oplog;
import io.tapdb.replica.flow.FlowStatus;
import io.tapdb.replica.load.LoadWatch;
import io.tapdb.replica.load.MachineLoad;
import io.tapdb.replica.node.ErrorCounts;
import io.tapdb.replica.node.NodeContext;
import io.tapdb.replica.node.OpCounters;
import io.tapdb.replica.port.ProcessFacts;
import io.tapdb.replica.port.SetView;
import io.tapdb.replica.slow.Buckets;
import io.tapdb.replica.slow.Latencies;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Reads the counters that a node has anyway, and turns them into rates. One thread at a time. */
final class Sampler {
  private final NodeContext node;
  private final LoadWatch load;
  private final Map<Series, MemoryAccount> accounts = new EnumMap<>(Series.class);
  private final Map<Series, Long> counts = new EnumMap<>(Series.class);
  private final Map<Series, Long> micros = new EnumMap<>(Series.class);
  private final Map<Series, Double> values = new EnumMap<>(Series.class);
  private Position writtenBefore = Position.NONE;
  private Position committedBefore = Position.NONE;
  private final Map<Series, long[]> histograms = new EnumMap<>(Series.class);
  private long takenNanos;

  Sampler(NodeContext node, LoadWatch load) {
    this.load = load;
    this.node = node;
    findAccounts(node.operations().memory().node());
  }

  private void findAccounts(MemoryAccount account) {
    for (Series series : Series.ALL) {
      if (series.group.equals("memory") && series.field.equals(account.name())) {
        accounts.putIfAbsent(series, account);
      }
    }
    account.children().forEach(this::findAccounts);
  }

  /** The values since the previous call, valid until the next. Unknown ones are missing or NaN. */
  Map<Series, Double> take() {
    long now = node.clock().nanos();
    values.clear();
    double seconds = (now - takenNanos) / 1e9;
    rates(seconds);
    process(seconds);
    takenNanos = now;
    latencies();
    load.machine().ifPresent(this::machine);
    if (node.member().isInSet()) {
      lag();
    }
    accounts.forEach((series, account) -> put(series, account.used()));
    ProcessFacts.Disk disk = node.process().disk();
    put(Series.DISK_FREE, disk.totalBytes() - disk.usedBytes());
    node.data().use(this::stores);
    return values;
  }

  private void put(Series series, long value) {
    values.put(series, (double) value);
  }

  private static double growth(Map<Series, Long> totals, Series series, long total) {
    Long before = totals.put(series, total);
    return before == null ? Double.NaN : (double) (total - before);
  }

  private void rate(Series series, long total, double seconds) {
    values.put(series, growth(counts, series, total) / seconds);
  }

  private void rates(double seconds) {
    OpCounters counters = node.counters();
    rate(Series.INSERT, counters.insert.sum(), seconds);
    rate(Series.QUERY, counters.query.sum(), seconds);
    rate(Series.UPDATE, counters.update.sum(), seconds);
    rate(Series.DELETE, counters.delete.sum(), seconds);
    rate(Series.GETMORE, counters.getmore.sum(), seconds);
    rate(Series.COMMAND, counters.command.sum(), seconds);
    rate(Series.FAILED_COMMANDS, counters.errors.total(ErrorCounts.Kind.COMMAND), seconds);
    rate(Series.FAILED_WRITES, counters.errors.total(ErrorCounts.Kind.WRITE), seconds);
    rate(Series.FAILED_CONCERNS, counters.errors.total(ErrorCounts.Kind.WRITE_CONCERN), seconds);

    Doc mirrored = section(node.requestHooks().mirror()::write);
    rate(Series.MIRRORED_SENT, mirrored.get("sent").int64(), seconds);
    rate(Series.MIRRORED_PROCESSED, mirrored.get("processedAsSecondary").int64(), seconds);
    rate(Series.MIRRORED_DROPPED, mirrored.get("dropped").int64(), seconds);
  }

  /** A process that is simulated has none of these figures. */
  private void process(double seconds) {
    ProcessFacts process = node.process();
    process.usage().ifPresent(usage -> cpu(usage, seconds));
    Doc connections = process.connections();
    if (!connections.isEmpty()) {
      put(Series.OPEN_CONNECTIONS, Numbers.toLong(connections.get("current")));
      rate(Series.NEW_CONNECTIONS, Numbers.toLong(connections.get("totalCreated")), seconds);
    }
    Doc memory = process.memoryUse();
    if (!memory.isEmpty()) {
      against(memory.get("resident").doc(), Series.RESIDENT, Series.RESIDENT_LIMIT);
      against(memory.get("heap").doc(), Series.HEAP, Series.HEAP_LIMIT);
    }
  }

  private void cpu(ProcessFacts.Usage usage, double seconds) {
    double percentPerNano = 100 / (seconds * 1e9);
    double used = growth(counts, Series.CPU_USED, usage.cpuNanos()) / usage.processors();
    values.put(Series.CPU_USED, used * percentPerNano);
    values.put(
        Series.CPU_PAUSED, growth(counts, Series.CPU_PAUSED, usage.pausedNanos()) * percentPerNano);
  }

  private void machine(MachineLoad machine) {
    values.put(Series.CPU_WAITING, machine.cpuWaitingPercent());
    values.put(Series.CPU_THROTTLED, machine.cpuThrottledPercent());
    values.put(Series.CPU_BUSY, machine.cpuBusyPercent());
    values.put(Series.CPU_STOLEN, machine.cpuStolenPercent());
    values.put(Series.IO_WAITING, machine.ioWaitingPercent());
    values.put(Series.SWAP_INS, machine.swapInsPerSecond());
    values.put(Series.SYNC_MEAN, machine.syncMeanMillis());
    values.put(Series.SYNC_MAX, machine.syncMaxMillis());
  }

  private void against(Doc part, Series used, Series limit) {
    put(used, Numbers.toLong(part.get("usedBytes")));
    put(limit, Numbers.toLong(part.get("limitBytes")));
  }

  private void percentiles(long[] totals, Series median, Series p95, Series p99) {
    long[] before = histograms.put(median, totals);
    if (before != null) {
      long[] added = new long[totals.length];
      Arrays.setAll(added, i -> totals[i] - before[i]);
      values.put(median, Buckets.percentile(added, 0.5) / 1000);
      values.put(p95, Buckets.percentile(added, 0.95) / 1000);
      values.put(p99, Buckets.percentile(added, 0.99) / 1000);
    }
  }

  private void latencies() {
    Latencies all = node.requestHooks().slow().latencies();
    percentiles(all.reads(), Series.READS_MEDIAN, Series.READS_P95, Series.READS_P99);
    percentiles(all.writes(), Series.WRITES_MEDIAN, Series.WRITES_P95, Series.WRITES_P99);
    Doc totals = section(all::writeWithoutLongPolls);
    for (Series series :
        List.of(Series.READS_LATENCY, Series.WRITES_LATENCY, Series.COMMANDS_LATENCY)) {
      Doc total = totals.get(series.field).doc();
      double millis = growth(micros, series, total.get("latency").int64()) / 1000;
      values.put(series, millis / growth(counts, series, total.get("ops").int64()));
    }
  }

  private static Doc section(Consumer<DocWriter> content) {
    DocWriter section = new DocWriter();
    content.accept(section);
    return section.build();
  }

  private void lag() {
    FlowStatus flow = node.requestHooks().flow().status();
    put(Series.TARGET_LAG, node.parameters().flow.get().lag().targetSeconds());
    put(Series.TICKETS_WAITING, flow.waiting());
    if (flow.limit() < FlowState.UNLIMITED) {
      values.put(Series.TICKETS_LIMIT, flow.limit());
    }
    values.put(Series.MAJORITY_LAG, majorityLagMillis(flow) / 1000);
  }

  /**
   * The time from the commit point to the end of the own oplog, unless that was a pause between
   * entries. Flow control tells the two apart more exactly, but only on a primary.
   */
  private double majorityLagMillis(FlowStatus flow) {
    SetView view = node.member().view();
    Position written = node.member().progress().own().written();
    Position committed = node.member().progress().committed();
    boolean wasIdle = committed.equals(committedBefore) && !writtenBefore.isAfter(committed);
    writtenBefore = written;
    committedBefore = committed;
    if (committed.wallMillis() == 0 || !view.isReadable()) {
      return Double.NaN;
    }
    long gap = Math.max(0, written.wallMillis() - committed.wallMillis());
    if (view.isWritable()) {
      return (double) Math.min(gap, flow.lagMillis());
    }
    return wasIdle ? 0 : (double) gap;
  }

  private void stores() {
    Oplog oplog = node.oplog();
    if (!oplog.isEmpty()) {
      put(Series.OPLOG_WINDOW, oplog.last().seconds() - oplog.first().seconds());
    }
    put(Series.DISK_OPLOG, oplog.space().bytes());
    put(
        Series.DISK_DATA,
        node.engine().stableStore().statistics().getOrDefault("totalFileBytes", 0L)
            + node.engine().localStore().statistics().getOrDefault("totalFileBytes", 0L));
  }
}
