// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate.side;

import static io.tapdb.tools.migrate.side.Bsons.doc;
import static io.tapdb.tools.migrate.side.Bsons.elements;
import static io.tapdb.tools.migrate.side.Bsons.number;
import static io.tapdb.tools.migrate.side.Bsons.part;
import static io.tapdb.tools.migrate.side.Bsons.text;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import java.util.List;
import java.util.function.Consumer;

/** The results of a command, batch by batch, as slices of the replies. */
public final class Cursor implements AutoCloseable {
  private final Session session;
  private final String database;
  private final Doc command;
  private String collection;
  private long id;
  private String token = "";

  /** The command is sent for the first batch. Closing the cursor closes the session. */
  public Cursor(Session session, String database, Doc command) {
    this.session = session;
    this.database = database;
    this.command = command;
  }

  public boolean hasMore() {
    return collection == null || id != 0;
  }

  /** The next batch, of the size that the command names. */
  public List<Doc> next() {
    return next(doc("batchSize", command.get("batchSize")));
  }

  /** The next batch, with these options for {@code getMore}. */
  public List<Doc> next(Doc options) {
    boolean isFirst = collection == null;
    Doc request =
        isFirst
            ? command
            : new DocWriter()
                .put("getMore", id)
                .put("collection", collection)
                .copyAll(options)
                .build();
    // after a failure there is nothing to kill, or nobody to ask
    id = 0;
    Doc cursor = part(session.run(database, request), "cursor");
    id = number(cursor, "id");
    collection = text(cursor, "ns").substring(database.length() + 1);
    token = text(cursor, "postBatchResumeToken", "_data");
    return elements(cursor, isFirst ? "firstBatch" : "nextBatch", Value::doc);
  }

  /** The data of the resume token behind the last batch of a change stream. */
  public String token() {
    return token;
  }

  /** Hands over all results, and closes. */
  public void drain(Consumer<Doc> reader) {
    try (this) {
      while (hasMore()) {
        next().forEach(reader);
      }
    }
  }

  @Override
  public void close() {
    try (session) {
      if (id != 0) {
        session.run(database, doc("killCursors", collection, "cursors", List.of(id)));
      }
    } catch (Failure unreachable) {
      // the server ends an idle cursor by itself
    }
  }
}
