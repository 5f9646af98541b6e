// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.slow;

/** The kind of a command in latency statistics. */
enum OperationKind {
  READ,
  WRITE,
  COMMAND;

  /**
   * The kind of a command.
   *
   * @param command its name, or null if it has none
   * @param writing whether it changes data or the catalog
   */
  static OperationKind of(String command, boolean writing) {
    return switch (command) {
      case null -> COMMAND;
      case "find", "getMore", "aggregate", "count", "distinct", "mapReduce", "mapreduce" -> READ;
      case "insert", "update", "delete", "findAndModify", "findandmodify", "bulkWrite" -> WRITE;
      default -> writing ? WRITE : COMMAND;
    };
  }
}
