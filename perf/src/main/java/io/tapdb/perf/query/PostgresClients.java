// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.query;

import io.tapdb.perf.load.ClosedLoop;
import io.tapdb.perf.load.ThreadLoop;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;

/** Connections to PostgreSQL that repeat a prepared statement, each with a thread. */
public final class PostgresClients implements AutoCloseable {
  private final Deque<Connection> idle = new ConcurrentLinkedDeque<>();
  private final int count;

  /** Sets the parameters of a statement and executes it. */
  @FunctionalInterface
  public interface Call {
    void run(PreparedStatement statement) throws SQLException;
  }

  public PostgresClients(PostgresServer server, int count) throws SQLException {
    this.count = count;
    for (int i = 0; i < count; i++) {
      idle.push(server.connect());
    }
  }

  /** The statements per second of all connections during that time. */
  public double rate(String sql, Call call, double seconds) throws InterruptedException {
    return new ThreadLoop(count, Thread.ofPlatform().daemon().factory())
        .during(sql, new ClosedLoop.Seconds(seconds), () -> once(sql, call))
        .perSecond();
  }

  private void once(String sql, Call call) throws SQLException {
    Connection connection = idle.pop();
    // the driver keeps the statement prepared on the server
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      call.run(statement);
    } finally {
      idle.push(connection);
    }
  }

  @Override
  public void close() throws SQLException {
    for (Connection connection : idle) {
      connection.close();
    }
  }
}
