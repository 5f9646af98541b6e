// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.set;

import io.tapdb.perf.query.PostgresServer;
import io.tapdb.shell.demo.MarketData;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.bson.BsonValue;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyManager;

/**
 * The work of {@link BulkLoad} for PostgreSQL with two standbys: two clients copy batches of a
 * thousand rows into a table with a primary key, and each batch waits for one standby.
 */
final class PostgresBulkLoad {
  private static final int BATCH = 1000;
  private static final int CLIENTS = 2;
  private static final String COLUMNS =
      "SecurityID, DateTime, PreClosePx, OpenPx, HighPx, LowPx, LastPx, Volume, Amount";
  private static final String TABLE =
      "(id bigserial primary key, SecurityID text, DateTime timestamptz, PreClosePx float8,"
          + " OpenPx float8, HighPx float8, LowPx float8, LastPx float8, Volume int, Amount float8)";
  private static final String STANDBYS_AT_END =
      "select count(*) from pg_stat_replication where replay_lsn >= pg_current_wal_flush_lsn()";

  private PostgresBulkLoad() {}

  /** Runs that many loads; returns the seconds of the last until both standbys had all rows. */
  @SuppressWarnings("try") // the standbys only have to run
  static double seconds(Path programs, int documents, int loads) throws IOException {
    try (TemporaryFolder first = TemporaryFolder.of("postgres");
        TemporaryFolder second = TemporaryFolder.of("postgres");
        TemporaryFolder third = TemporaryFolder.of("postgres");
        PostgresServer primary = new PostgresServer(programs, first.path());
        PostgresServer unusedOne = primary.standby(second.path());
        PostgresServer unusedOther = primary.standby(third.path());
        Connection connection = primary.connect();
        Statement control = connection.createStatement()) {
      control.execute("alter system set synchronous_standby_names = 'any 1 (*)'");
      control.execute("select pg_reload_conf()");
      double seconds = 0;
      for (int load = 1; load <= loads; load++) {
        seconds = load(primary, control, "klines" + load, documents);
      }
      return seconds;
    } catch (SQLException failed) {
      throw new IOException("PostgreSQL failed", failed);
    }
  }

  private static double load(PostgresServer primary, Statement control, String table, int rows)
      throws SQLException {
    control.execute("create table " + table + TABLE);
    long begun = System.nanoTime();
    try (ExecutorService threads = Executors.newFixedThreadPool(CLIENTS)) {
      IntStream.range(0, CLIENTS)
          .map(client -> rows / CLIENTS + (client < rows % CLIENTS ? 1 : 0))
          .mapToObj(share -> CompletableFuture.runAsync(() -> copy(primary, table, share), threads))
          .toList()
          .forEach(CompletableFuture::join);
    }
    TestCluster.await("both standbys", () -> standbysAtEnd(control) == 2);
    return (System.nanoTime() - begun) / 1e9;
  }

  private static int standbysAtEnd(Statement control) {
    try (ResultSet count = control.executeQuery(STANDBYS_AT_END)) {
      return count.next() ? count.getInt(1) : 0;
    } catch (SQLException failed) {
      throw new IllegalStateException(STANDBYS_AT_END, failed);
    }
  }

  private static void copy(PostgresServer primary, String table, int rows) {
    try (Connection connection = primary.connect()) {
      CopyManager copies = connection.unwrap(PGConnection.class).getCopyAPI();
      MarketData data = new MarketData(rows);
      while (data.hasNext()) {
        StringBuilder lines = new StringBuilder();
        for (int row = 0; row < BATCH && data.hasNext(); row++) {
          StringJoiner line = new StringJoiner("\t", "", "\n");
          data.next().values().forEach(value -> line.add(text(value)));
          lines.append(line);
        }
        String command = "copy " + table + " (" + COLUMNS + ") from stdin";
        copies.copyIn(command, new StringReader(lines.toString()));
      }
    } catch (SQLException | IOException failed) {
      throw new IllegalStateException("PostgreSQL did not take the rows", failed);
    }
  }

  private static String text(BsonValue value) {
    return switch (value.getBsonType()) {
      case STRING -> value.asString().getValue();
      case DATE_TIME -> Instant.ofEpochMilli(value.asDateTime().getValue()).toString();
      case INT32 -> Integer.toString(value.asInt32().getValue());
      default -> Double.toString(value.asDouble().getValue());
    };
  }
}
