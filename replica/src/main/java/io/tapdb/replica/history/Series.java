// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.history;

import java.util.List;

/**
 * What is sampled, with its place in a reply. Their order is that in the {@link SampleFile}, so new
 * ones go to the end.
 */
enum Series {
  INSERT("operations", "insert"),
  QUERY("operations", "query"),
  UPDATE("operations", "update"),
  DELETE("operations", "delete"),
  GETMORE("operations", "getmore"),
  COMMAND("operations", "command"),
  READS_LATENCY("latency", "reads"),
  WRITES_LATENCY("latency", "writes"),
  COMMANDS_LATENCY("latency", "commands"),
  MAJORITY_LAG("lag", "majority", Summary.PEAK),
  TARGET_LAG("lag", "target"),
  TICKETS_LIMIT("tickets", "limit"),
  TICKETS_WAITING("tickets", "waiting", Summary.PEAK),
  OPLOG_WINDOW("oplog", "window"),
  CONNECTIONS("memory", "connections"),
  OPERATIONS("memory", "operations"),
  CURSORS("memory", "cursors"),
  TRANSACTIONS("memory", "transactions"),
  RESERVE("memory", "reserve"),
  CATALOG("memory", "catalog"),
  VERSIONS("memory", "versions"),
  RECORD_CACHE("memory", "recordCache"),
  COLLECTIONS_IN_MEMORY("memory", "collectionsInMemory"),
  BLOCK_CACHE("memory", "blockCache"),
  DISK_DATA("disk", "data"),
  DISK_OPLOG("disk", "oplog"),
  DISK_FREE("disk", "free"),
  MIRRORED_SENT("mirroredReads", "sent"),
  MIRRORED_PROCESSED("mirroredReads", "processed"),
  MIRRORED_DROPPED("mirroredReads", "dropped"),
  READS_MEDIAN("readLatency", "median"),
  READS_P95("readLatency", "p95", Summary.PEAK),
  READS_P99("readLatency", "p99", Summary.PEAK),
  WRITES_MEDIAN("writeLatency", "median"),
  WRITES_P95("writeLatency", "p95", Summary.PEAK),
  WRITES_P99("writeLatency", "p99", Summary.PEAK),
  FAILED_COMMANDS("errors", "commands"),
  FAILED_WRITES("errors", "writes"),
  FAILED_CONCERNS("errors", "writeConcerns"),
  CPU_USED("cpu", "used"),
  CPU_PAUSED("cpu", "paused"),
  OPEN_CONNECTIONS("connections", "open", Summary.PEAK),
  NEW_CONNECTIONS("connections", "new"),
  RESIDENT("resident", "used", Summary.PEAK),
  RESIDENT_LIMIT("resident", "limit", Summary.PEAK),
  HEAP("heap", "used", Summary.PEAK),
  HEAP_LIMIT("heap", "limit", Summary.PEAK),
  CPU_WAITING("machine", "cpuWaiting", Summary.PEAK),
  CPU_THROTTLED("machine", "cpuThrottled", Summary.PEAK),
  CPU_BUSY("machine", "cpuBusy"),
  CPU_STOLEN("machine", "cpuStolen", Summary.PEAK),
  IO_WAITING("machine", "ioWaiting", Summary.PEAK),
  SWAP_INS("machine", "swapIns", Summary.PEAK),
  SYNC_MEAN("syncLatency", "mean"),
  SYNC_MAX("syncLatency", "max", Summary.PEAK);

  /** What stands for several samples. */
  enum Summary {
    MEAN,
    /** For what hurts even if it is brief. */
    PEAK
  }

  static final List<Series> ALL = List.of(values());

  final String group;
  final String field;
  final Summary summary;

  Series(String group, String field) {
    this(group, field, Summary.MEAN);
  }

  Series(String group, String field, Summary summary) {
    this.summary = summary;
    this.group = group;
    this.field = field;
  }
}
