// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.set;

import io.tapdb.harness.set.TestCluster;
import io.tapdb.perf.product.PostgresServer;
import io.tapdb.shell.demo.MarketData;
import java.io.Closeable;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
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
final class PostgresBulkTarget implements BulkTarget {
  private static final int BATCH = 1000;
  private static final int CLIENTS = 2;
  private static final String COLUMNS =
      "SecurityID, DateTime, PreClosePx, OpenPx, HighPx, LowPx, LastPx, Volume, Amount";
  private static final String TABLE =
      "(id bigserial primary key, SecurityID text, DateTime timestamptz, PreClosePx float8,"
          + " OpenPx float8, HighPx float8, LowPx float8, LastPx float8, Volume int, Amount float8)";
  private static final String STANDBYS_AT_END =
      "select count(*) from pg_stat_replication"
          + " where sync_state = 'quorum' and replay_lsn >= pg_current_wal_flush_lsn()";

  /** What has to be closed, the last one first. */
  private final Deque<Closeable> started = new ArrayDeque<>();

  private final PostgresServer primary;

  /** Starts the three servers. */
  PostgresBulkTarget(Path programs) throws IOException {
    try {
      this.primary = keep(new PostgresServer(programs, directory()));
      keep(primary.standby(directory()));
      keep(primary.standby(directory()));
      execute("alter system set synchronous_standby_names = 'any 1 (*)'");
      execute("select pg_reload_conf()");
      awaitStandbys();
    } catch (IOException | RuntimeException failed) {
      close();
      throw failed;
    }
  }

  private Path directory() throws IOException {
    TemporaryDirectory directory = TemporaryDirectory.of("postgres");
    started.push(directory);
    return directory.path();
  }

  private PostgresServer keep(PostgresServer server) {
    started.push(server);
    return server;
  }

  @Override
  public void create(String table) {
    execute("create table " + table + TABLE);
  }

  @Override
  public void load(String table, int rows) {
    try (Connection control = primary.connect();
        Statement statement = control.createStatement();
        ExecutorService threads = Executors.newFixedThreadPool(CLIENTS)) {
      IntStream.range(0, CLIENTS)
          .map(client -> rows / CLIENTS + (client < rows % CLIENTS ? 1 : 0))
          .mapToObj(share -> CompletableFuture.runAsync(() -> copy(table, share), threads))
          .toList()
          .forEach(CompletableFuture::join);
      awaitStandbys(statement);
    } catch (SQLException failed) {
      throw new IllegalStateException("PostgreSQL does not answer", failed);
    }
  }

  @Override
  public void drop(String table) {
    execute("drop table " + table);
  }

  /** Builds an index until both standbys have it, and drops it again. */
  double secondsToIndex(String table) {
    try (Connection control = primary.connect();
        Statement statement = control.createStatement()) {
      long begun = System.nanoTime();
      statement.execute("create index security on " + table + " (SecurityID)");
      awaitStandbys(statement);
      double seconds = (System.nanoTime() - begun) / 1e9;
      statement.execute("drop index security");
      return seconds;
    } catch (SQLException failed) {
      throw new IllegalStateException("PostgreSQL did not build the index", failed);
    }
  }

  private void awaitStandbys() {
    try (Connection control = primary.connect();
        Statement statement = control.createStatement()) {
      awaitStandbys(statement);
    } catch (SQLException failed) {
      throw new IllegalStateException("PostgreSQL does not answer", failed);
    }
  }

  private static void awaitStandbys(Statement control) {
    TestCluster.await("both standbys", () -> standbysAtEnd(control) == 2);
  }

  PostgresServer primary() {
    return primary;
  }

  void execute(String sql) {
    try (Connection connection = primary.connect();
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    } catch (SQLException failed) {
      throw new IllegalStateException(sql, failed);
    }
  }

  @Override
  public void close() throws IOException {
    while (!started.isEmpty()) {
      started.pop().close();
    }
  }

  private static int standbysAtEnd(Statement control) {
    try (ResultSet count = control.executeQuery(STANDBYS_AT_END)) {
      return count.next() ? count.getInt(1) : 0;
    } catch (SQLException failed) {
      throw new IllegalStateException(STANDBYS_AT_END, failed);
    }
  }

  private void copy(String table, int rows) {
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
