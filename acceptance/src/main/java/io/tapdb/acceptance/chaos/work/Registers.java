// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.chaos.work;

import io.tapdb.document.bson.Doc;
import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCollection;
import io.tapdb.driver.TapDatabase;
import io.tapdb.driver.TapDuplicateKeyException;
import io.tapdb.driver.TapException;
import io.tapdb.driver.TapOptions;
import io.tapdb.driver.TapReadConcern;
import io.tapdb.sim.client.Histories;
import io.tapdb.sim.client.HistoryEvent;
import io.tapdb.sim.client.HistoryEvent.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import org.bson.Document;
import org.bson.RawBsonDocument;

/**
 * Single documents that several clients write at {@code majority} and read at {@code linearizable}.
 * The history of each has to be linearizable: some total order must explain all replies.
 */
public final class Registers implements Workload {
  private static final String NAME = "registers";
  private static final long READ_SECONDS = 5;

  /** After this many operations, or this many of unknown outcome, the next document is used. */
  private static final int MAX_EVENTS = 100;

  private static final int MAX_UNKNOWN = 5;

  private final TapCollection<Document> documents;
  private final Histories histories = new Histories();
  private int current = 1;
  private int events;
  private int unknown;

  /** Empty registers. */
  public Registers(TapClient client) {
    this.documents = client.database().collection(NAME);
    documents.createIndex(new Document("v", 1));
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public int clients() {
    return 3;
  }

  @Override
  public boolean step(int client, RandomGenerator random) {
    Kind kind = kind(random.nextInt(20));
    int document = document();
    HistoryEvent event = begin(document, kind, random.nextInt(1000));
    try {
      return kind == Kind.READ ? read(document, event) : write(document, event);
    } catch (TapDuplicateKeyException there) {
      event.nothing();
      return false;
    } catch (TapException failed) {
      if (kind == Kind.READ) {
        event.nothing();
      } else {
        failedAt(document);
      }
      throw failed;
    }
  }

  private static Kind kind(int drawn) {
    return switch (drawn) {
      case 0, 1 -> Kind.INSERT;
      case 2, 3, 4 -> Kind.SWAP;
      case 5, 6, 7 -> Kind.COUNT;
      case 8 -> Kind.DELETE;
      case 9, 10, 11, 12 -> Kind.PUT;
      default -> Kind.READ;
    };
  }

  private synchronized int document() {
    if (++events > MAX_EVENTS || unknown >= MAX_UNKNOWN) {
      current++;
      events = 1;
      unknown = 0;
    }
    return current;
  }

  private synchronized void failedAt(int document) {
    if (document == current) {
      unknown++;
    }
  }

  private HistoryEvent begin(int document, Kind kind, int choice) {
    synchronized (histories) {
      boolean writes = kind != Kind.READ;
      long expected = writes ? histories.someValue(document, choice) : 0;
      long value = writes ? histories.nextValue() : 0;
      return histories.begin(document, new HistoryEvent(kind, value, expected, System.nanoTime()));
    }
  }

  private boolean read(int document, HistoryEvent event) {
    Document found =
        documents
            .withReadConcern(TapReadConcern.LINEARIZABLE)
            .find(new Document("_id", document))
            .maxTime(READ_SECONDS, TimeUnit.SECONDS)
            .first();
    event.showed(
        System.nanoTime(),
        found == null
            ? HistoryEvent.State.ABSENT
            : new HistoryEvent.State(found.getLong("v"), found.getLong("n")));
    return false;
  }

  private boolean write(int document, HistoryEvent event) {
    Document id = new Document("_id", document);
    Document whole = new Document(id).append("v", event.value()).append("n", 0L);
    Document value = new Document("v", event.value());
    long count = 0;
    boolean done =
        switch (event.kind()) {
          case PUT -> {
            documents.replaceOne(id, whole, new TapOptions().upsert(true));
            yield true;
          }
          case INSERT -> documents.insertOne(whole).insertedCount() == 1;
          case SWAP -> {
            Document named = new Document(id).append("v", event.expected());
            yield documents.updateOne(named, new Document("$set", value)).matchedCount() == 1;
          }
          case DELETE -> documents.deleteOne(id).deletedCount() == 1;
          case COUNT -> {
            Document change = new Document("$set", value).append("$inc", new Document("n", 1L));
            Document after =
                documents.findOneAndUpdate(id, change, new TapOptions().returnNew(true));
            count = after == null ? 0 : after.getLong("n");
            yield after != null;
          }
          case READ -> throw new IllegalArgumentException("a read is no write");
        };
    if (done) {
      event.done(System.nanoTime(), count);
    } else {
      event.nothing();
    }
    return done;
  }

  @Override
  public List<String> check(TapDatabase end) {
    List<Doc> found = new ArrayList<>();
    for (RawBsonDocument each : end.collection(NAME).withRaw().find()) {
      org.bson.ByteBuf bytes = each.getByteBuffer();
      byte[] copy = new byte[bytes.remaining()];
      bytes.get(copy);
      found.add(new Doc(copy));
    }
    synchronized (histories) {
      return histories.check(found);
    }
  }

  @Override
  public synchronized String remark() {
    return current + " documents, " + histories.undecided() + " of them not decided";
  }
}
