// SPDX-License-Identifier: Apache-2.0
package io.tapdb.harness.stream;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapException;
import java.util.ArrayList;
import java.util.List;
import org.bson.Document;

/**
 * A change stream of one member, or another cursor that waits for more, read with plain commands,
 * so that a test decides what is asked when; for one thread, though another may close it.
 */
public final class CommandStream implements AutoCloseable {
  private static final Document ANY_MEMBER = new Document("mode", "secondaryPreferred");

  private final TapClient member;
  private final String database;
  private String collection;
  private long id;
  private Document place;
  private List<Document> first;

  private CommandStream(TapClient member, String database, Document command) {
    this.member = member;
    this.database = database;
    this.first = take(run(new Document(command).append("$readPreference", ANY_MEMBER)), "first");
  }

  /**
   * Opens a change stream.
   *
   * @param member a client that is connected to one member
   */
  public static CommandStream open(TapClient member, StreamTarget target) {
    return new CommandStream(member, target.database(), target.aggregate());
  }

  /** Opens a tailable cursor on a capped collection. */
  public static CommandStream tail(TapClient member, String database, String collection) {
    Document find =
        new Document("find", collection).append("tailable", true).append("awaitData", true);
    return new CommandStream(member, database, find);
  }

  private Document run(Document command) {
    return member.database(database).runCommand(command);
  }

  private List<Document> take(Document reply, String batch) {
    Document cursor = reply.get("cursor", Document.class);
    id = cursor.getLong("id");
    String namespace = cursor.getString("ns");
    collection = namespace.substring(namespace.indexOf('.') + 1);
    place = cursor.get("postBatchResumeToken", Document.class);
    return cursor.getList(batch + "Batch", Document.class);
  }

  /** The next events: those that there are, or the first that come within this time. */
  public List<Document> next(int millis) {
    if (!first.isEmpty()) {
      List<Document> events = first;
      first = List.of();
      return events;
    }
    return take(
        run(
            new Document("getMore", id)
                .append("collection", collection)
                .append("maxTimeMS", millis)),
        "next");
  }

  /** The next events, as soon as there are that many or more. */
  public List<Document> take(int count) {
    List<Document> events = new ArrayList<>();
    while (events.size() < count) {
      events.addAll(next(1000));
    }
    return events;
  }

  /** The place up to which everything has been returned. */
  public Document place() {
    return place;
  }

  /** Whether there may be more. */
  public boolean isOpen() {
    return id != 0;
  }

  /** Closes the cursor, and ends a request that waits on it. */
  @Override
  public void close() {
    if (id == 0) {
      return;
    }
    try {
      var unused = run(new Document("killCursors", collection).append("cursors", List.of(id)));
    } catch (TapException gone) {
      // so is the cursor
    }
  }
}
