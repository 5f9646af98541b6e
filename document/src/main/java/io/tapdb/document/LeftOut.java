// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document;

/** The parts of MongoDB's language that are left out on purpose, with the reason for each. */
public final class LeftOut {
  private LeftOut() {}

  /** What to append to the message that refuses a name; empty if the name is simply unknown. */
  public static String because(String name) {
    return switch (name) {
      case "$listSampledQueries", "$shardedDataDistribution" ->
          ": it is for sharded clusters, and this server has no sharding";
      case "$rerank" -> ": it calls a hosted model; order the results in your program";
      case "$listExtensions", "$listMqlEntities" -> ": it shows the internals of MongoDB";
      case "$listCatalog" -> ": use listCollections and listIndexes";
      case "$listCachedAndActiveUsers" -> ": use usersInfo and $currentOp";
      case "$operationMetrics" -> ": resources are not counted by database; use top";

      case "encryptedFields",
          "encryptionInformation",
          "compactStructuredEncryptionData",
          "cleanupStructuredEncryptionData",
          "$encStrContains",
          "$encStrEndsWith",
          "$encStrNormalizedEq",
          "$encStrStartsWith" ->
          ": this server has no Queryable Encryption; let the driver encrypt the fields";
      case "geoHaystack" -> ": MongoDB 5.0 has removed it too; use a 2d index";
      default -> "";
    };
  }
}
