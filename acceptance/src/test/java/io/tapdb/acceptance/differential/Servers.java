// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.differential;

import io.tapdb.harness.product.MongoDb;
import io.tapdb.harness.product.Product;
import io.tapdb.harness.product.ServerSet;
import java.io.IOException;
import java.nio.file.Path;

/** Starts the two sides of a comparison, each as a set of one member. */
final class Servers {
  private static final String OPLOG = "--oplogSize=200";

  private Servers() {}

  static ServerSet node(Path directory) throws IOException {
    return ServerSet.start(
        Product.TAPDB, directory.resolve("tapdb/rs0"), 1, 2048, OPLOG, "--javascript");
  }

  static ServerSet mongod(Path directory) throws IOException {
    return ServerSet.start(
        MongoDb.installed().orElseThrow(),
        directory.resolve("mongod/rs0"),
        1,
        2048,
        OPLOG,
        // for the fail point that turns the optimizer off
        "--setParameter=enableTestCommands=1",
        // or the files of dropped collections stay open for minutes
        "--setParameter=minSnapshotHistoryWindowInSeconds=1",
        "--syncdelay=5",
        // or transactions fail on a busy machine
        "--setParameter=maxTransactionLockRequestTimeoutMillis=10000");
  }
}
