// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.set;

import io.tapdb.perf.query.PostgresClients;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicLong;

/** The work of {@link InsertLoad} for PostgreSQL, in a table that lasts until it is closed. */
final class PostgresInserts implements AutoCloseable {
  private final PostgresBulkTarget servers;
  private final PostgresClients clients;
  private final AtomicLong inserted = new AtomicLong();
  private final byte[] payload = InsertLoad.payload();

  PostgresInserts(PostgresBulkTarget servers, int connections) throws SQLException {
    this.servers = servers;
    servers.execute("create table inserts (id bigint primary key, payload bytea)");
    this.clients = new PostgresClients(servers.primary(), connections);
  }

  /** Inserts per second, each of which waits for one standby. */
  double rate(double seconds) throws InterruptedException {
    return clients.rate("insert into inserts values (?, ?)", this::insert, seconds);
  }

  private void insert(PreparedStatement statement) throws SQLException {
    statement.setLong(1, inserted.incrementAndGet());
    statement.setBytes(2, payload);
    statement.executeUpdate();
  }

  @Override
  public void close() throws SQLException {
    clients.close();
    servers.drop("inserts");
  }
}
