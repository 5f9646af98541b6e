// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.backup;

import io.tapdb.harness.load.Orders;
import io.tapdb.perf.product.PostgresServer;
import io.tapdb.perf.set.TemporaryDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;

/** A PostgreSQL server with the orders, for {@code pg_basebackup}. */
final class BaseBackups implements AutoCloseable {
  private final TemporaryDirectory directory = TemporaryDirectory.of("postgres");
  private final PostgresServer server;

  BaseBackups(Path programs) throws IOException {
    this.server = new PostgresServer(programs, directory.path());
  }

  void fill(Orders orders, int count) throws SQLException {
    try (Connection connection = server.connect()) {
      orders.insert(connection, count);
    }
  }

  double plainSeconds() throws IOException {
    return seconds("--format=plain");
  }

  double compressedSeconds() throws IOException {
    return seconds("--format=tar", "--compress=client-lz4");
  }

  private double seconds(String... form) throws IOException {
    try (TemporaryDirectory into = TemporaryDirectory.of("basebackup")) {
      long begun = System.nanoTime();
      server.baseBackup(into.path(), form);
      return (System.nanoTime() - begun) / 1e9;
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
    directory.close();
  }
}
