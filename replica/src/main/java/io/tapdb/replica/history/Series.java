// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.history;

import java.util.List;

/** What is sampled, with its place in a reply. Those of one group are neighbours. */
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
  MAJORITY_LAG("lag", "majority"),
  TARGET_LAG("lag", "target"),
  TICKETS_LIMIT("tickets", "limit"),
  TICKETS_WAITING("tickets", "waiting"),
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
  MIRRORED_DROPPED("mirroredReads", "dropped");

  static final List<Series> ALL = List.of(values());

  final String group;
  final String field;

  Series(String group, String field) {
    this.group = group;
    this.field = field;
  }
}
