// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.load;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import com.google.errorprone.annotations.FormatMethod;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.replica.health.Finding;
import io.tapdb.replica.port.Machine.Figure;
import io.tapdb.replica.slow.Delayed;
import io.tapdb.replica.slow.TimeSpent;
import io.tapdb.replica.slow.TimeSpent.Stage;
import java.util.Locale;

/** Puts a {@link Slowdown} into words: what is slow, why, and what to do. */
final class SlowdownFinding {
  private static final String RUNNING = "db.currentOp({secs_running: {$gte: 1}})";
  private static final String ADVICE = "db.getSiblingDB(\"admin\").indexAdvice()";
  private static final String LAG = "rs.printSecondaryReplicationInfo()";
  private static final String TRANSACTIONS = "db.currentOp({transaction: {$exists: true}})";

  private SlowdownFinding() {}

  static Finding of(Slowdown slowdown, long thresholdNanos) {
    Delayed slow = slowdown.slow();
    long windowMillis = NANOSECONDS.toMillis(slowdown.machine().nanos());
    long thresholdMillis = NANOSECONDS.toMillis(thresholdNanos);
    long meanMillis = NANOSECONDS.toMillis(slow.meanNanos());
    DocWriter numbers =
        new DocWriter()
            .put("bottleneck", slowdown.cause().bottleneck.shown())
            .put("windowMillis", windowMillis)
            .put("thresholdMillis", thresholdMillis)
            .put("requests", slowdown.requests())
            .put("slow", slow.count())
            .put("meanMillis", meanMillis);
    Stage.ALL.forEach(each -> numbers.put(each.field() + "Percent", slow.time().percent(each)));
    slowdown.machine().writeRates(numbers);
    String text =
        format(
            "%d of %d %s in the last %d s took longer than %d ms, %d ms on average. %s",
            slow.count(),
            slowdown.requests(),
            slowdown.kinds(),
            Math.round((double) windowMillis / 1000),
            thresholdMillis,
            meanMillis,
            why(slowdown));
    return new Finding("slowRequests", text, numbers.build(), command(slowdown.cause()));
  }

  private static String why(Slowdown slowdown) {
    TimeSpent time = slowdown.slow().time();
    String spend = "They spend " + time.percent(time.longest()) + " % of that time ";
    MachineLoad machine = slowdown.machine();
    return switch (slowdown.cause()) {
      case CPU_THROTTLED, CPU_STOLEN, CPU_SATURATED, CPU_CONTENDED ->
          "They wait for a CPU: "
              + ofCpu(slowdown.cause(), machine)
              + (time.longest() == Stage.REPLICATION
                  ? ". " + spend + "in replication, so look at the other members too"
                  : "");
      case SWAPPING ->
          format(
              "They wait for memory: %.0f MiB of the node are in swap, and the machine reads %.0f"
                  + " pages a second back. Free memory on the machine, or lower --memoryMB",
              machine.present(Figure.SWAPPED_BYTES) / (1 << 20), machine.swapInsPerSecond());
      case GARBAGE_COLLECTION ->
          format(
              "They wait for the garbage collector, which stops the node for %.0f %% of the time."
                  + " End the requests that hold much memory, or raise --memoryMB",
              machine.gcPausedPercent());
      case QUEUE ->
          spend
              + "in a queue, waiting for a thread or for their turn to commit. Look for long"
              + " requests that are in their way, or send fewer requests at once";
      case EXECUTION ->
          spend
              + "executing, and no figure of the machine explains that. Look for them in the slow"
              + " query log, and for a missing index";
      case DISK_READS ->
          spend
              + format(
                  "executing, while tasks wait for the disk for %.0f %% of the time. Add a missing"
                      + " index, raise --memoryMB so that more data are cached, or use a faster disk",
                  machine.ioWaitingPercent());
      case DISK_WRITES ->
          spend
              + "waiting for the disk to sync or to flush"
              + ofSyncs(machine)
              + ". Look for other users of that disk, or use a faster one";
      case REPLICATION ->
          spend
              + "waiting for replication, as their write concern or read concern demands. Look at"
              + " the lag, the disks and the CPUs of the secondaries, and at the network";
      case FLOW_CONTROL ->
          spend
              + "held back by flow control, because secondaries or search indexes are behind. Write"
              + " less at once, or look at the disks and the CPUs of the members that lag";
      case CONFLICTS ->
          spend
              + "waiting for transactions or other writes that change the same documents. Keep"
              + " transactions short, and end those that are left open";
    };
  }

  private static String ofCpu(Slowdown.Cause cause, MachineLoad machine) {
    return switch (cause) {
      case CPU_THROTTLED ->
          format(
              "the node's container is throttled in %.0f %% of the scheduler's periods. Raise its"
                  + " CPU limit of %.2f, or remove it",
              machine.cpuThrottledPercent(), machine.cpuLimit());
      case CPU_STOLEN ->
          format(
              "the hypervisor withholds %.0f %% of the machine's CPU time. Move the node to a"
                  + " machine with dedicated CPUs",
              machine.cpuStolenPercent());
      case CPU_SATURATED ->
          format(
              "the node itself uses %.0f %% of its CPUs. Look for costly queries, or add CPUs",
              machine.cpuUsedPercent());
      default ->
          format(
              "the node's threads together wait %.1f s for one in every second, while it uses"
                  + " only %.0f %% of its CPUs. Look for other processes that take them, or give the"
                  + " node CPUs of its own",
              machine.perSecond(Figure.CPU_WAIT_NANOS) / 1e9, machine.cpuUsedPercent());
    };
  }

  private static String ofSyncs(MachineLoad machine) {
    if (Double.isFinite(machine.syncMeanMillis())) {
      return format(
          "; a sync takes %.0f ms on average and %.0f ms at most",
          machine.syncMeanMillis(), machine.syncMaxMillis());
    }
    return Double.isFinite(machine.syncMaxMillis())
        ? format("; a sync has not ended for %.0f ms", machine.syncMaxMillis())
        : "";
  }

  private static String command(Slowdown.Cause cause) {
    return switch (cause) {
      case QUEUE, GARBAGE_COLLECTION -> RUNNING + "  // on this member";
      case CONFLICTS -> TRANSACTIONS + "  // on this member";
      case CPU_SATURATED, EXECUTION, DISK_READS -> ADVICE;
      case REPLICATION, FLOW_CONTROL -> LAG;
      case CPU_THROTTLED, CPU_STOLEN, CPU_CONTENDED, SWAPPING, DISK_WRITES -> "";
    };
  }

  @FormatMethod
  private static String format(String pattern, Object... values) {
    return String.format(Locale.ROOT, pattern, values);
  }
}
