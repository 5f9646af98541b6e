// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.query;

import java.io.IOException;
import java.io.StringReader;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.bson.BsonDocument;
import org.postgresql.PGConnection;

/** The documents as JSONB in PostgreSQL, in tables with a primary key. */
final class PostgresDatabase implements Database {
  private final Connection connection;

  PostgresDatabase(Connection connection) {
    this.connection = connection;
    execute("create table prices (id bigserial primary key, doc jsonb)");
    execute("create table securities (id bigserial primary key, doc jsonb)");
  }

  @Override
  public void insert(String collection, List<BsonDocument> documents) {
    StringBuilder lines = new StringBuilder();
    documents.forEach(document -> lines.append(document.toJson()).append('\n'));
    try {
      connection
          .unwrap(PGConnection.class)
          .getCopyAPI()
          .copyIn("copy " + collection + " (doc) from stdin", new StringReader(lines.toString()));
    } catch (SQLException | IOException failed) {
      throw new IllegalStateException("PostgreSQL did not take the documents", failed);
    }
  }

  @Override
  public void index() {
    execute("create index security on prices ((doc->>'SecurityID'))");
  }

  @Override
  public void dropIndex() {
    execute("drop index security");
  }

  @Override
  public void settle() {
    execute("vacuum analyze");
    execute("checkpoint");
  }

  @Override
  public long ask(Question question, int security) {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(question.sql(security))) {
      long sum = 0;
      while (rows.next()) {
        sum += rows.getLong(1);
      }
      return sum;
    } catch (SQLException failed) {
      throw new IllegalStateException(question.sql(security), failed);
    }
  }

  private void execute(String sql) {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    } catch (SQLException failed) {
      throw new IllegalStateException(sql, failed);
    }
  }
}
