// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate.side;

import static io.tapdb.tools.migrate.side.Bsons.doc;
import static io.tapdb.tools.migrate.side.Bsons.elements;
import static io.tapdb.tools.migrate.side.Bsons.number;
import static io.tapdb.tools.migrate.side.Bsons.part;
import static io.tapdb.tools.migrate.side.Bsons.text;

import com.mongodb.MongoException;
import com.mongodb.ReadConcern;
import com.mongodb.TransactionOptions;
import com.mongodb.WriteConcern;
import com.mongodb.client.ClientSession;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoDatabase;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.shell.load.Batches;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.bson.ByteBuf;
import org.bson.RawBsonDocument;
import org.bson.codecs.BsonDocumentCodec;

/** Commands of one thread on one side, in or outside of a transaction. Nothing is decoded. */
public final class Session implements AutoCloseable {
  private static final int COMMAND_BYTES = 4 << 20;
  private static final int STATEMENTS = 20_000;
  private static final TransactionOptions DURABLE =
      TransactionOptions.builder()
          .readConcern(ReadConcern.LOCAL)
          .writeConcern(WriteConcern.MAJORITY)
          .build();

  private final Side side;
  private final MongoClient client;
  private final ClientSession session;

  /** The limit of a request: 0 for none, and null if only the silence of its socket ends it. */
  private final Long timeoutMillis;

  Session(Side side, MongoClient client, Long timeoutMillis) {
    this.side = side;
    this.client = client;
    this.timeoutMillis = timeoutMillis;
    this.session = client.startSession();
  }

  ClientSession driver() {
    return session;
  }

  /**
   * The database for a command. The driver's timeout would replace the command's own limit or its
   * wait for changes, and would count a whole transaction as one request.
   */
  MongoDatabase database(String name, Doc command) {
    side.requireAllowed();
    boolean isExempt =
        command.has("maxTimeMS") || command.has("tailable") || session.hasActiveTransaction();
    MongoDatabase untimed = client.getDatabase(name);
    return timeoutMillis == null || isExempt
        ? untimed
        : untimed.withTimeout(timeoutMillis, TimeUnit.MILLISECONDS);
  }

  /** What {@code killSessions} calls it. */
  public Doc id() {
    return bytes(
        new RawBsonDocument(session.getServerSession().getIdentifier(), new BsonDocumentCodec()));
  }

  static RawBsonDocument raw(Doc document) {
    return new RawBsonDocument(document.bytes(), document.offset(), document.length());
  }

  static Doc bytes(RawBsonDocument raw) {
    ByteBuf buffer = raw.getByteBuffer();
    return new Doc(buffer.array(), buffer.position(), buffer.remaining());
  }

  /** Runs a command; it fails also if a statement does, unless with a harmless code. */
  public Doc run(String database, Doc command, ErrorCode... harmless) {
    MongoDatabase on = database(database, command);
    Doc reply;
    try {
      reply = bytes(on.runCommand(session, raw(command), RawBsonDocument.class));
    } catch (MongoException thrown) {
      throw Failure.of(describe(database, command), thrown);
    }
    if (reply.has("writeConcernError")) {
      throw Failure.of(describe(database, command), part(reply, "writeConcernError"));
    }
    for (Doc error : elements(reply, "writeErrors", Value::doc)) {
      if (Stream.of(harmless).noneMatch(code -> code.code() == number(error, "code"))) {
        throw Failure.of(describe(database, command), error);
      }
    }
    return reply;
  }

  String describe(String database, Doc command) {
    String collection = text(command, command.firstName());
    return command.firstName()
        + (collection.isEmpty() ? "" : " of " + database + "." + collection)
        + " at "
        + side;
  }

  /** Runs a command that writes. Outside of a transaction it waits for a majority. */
  public Doc write(String database, Doc command) {
    return run(database, Bsons.with(command, "writeConcern", concern()));
  }

  private Doc concern() {
    return session.hasActiveTransaction() ? null : Side.MAJORITY;
  }

  /** Inserts documents as they are, whatever a validator says. */
  public void insert(Namespace into, List<Doc> documents, ErrorCode... harmless) {
    Doc command =
        doc(
            "insert",
            into.collection(),
            "bypassDocumentValidation",
            true,
            "bypassEmptyTsReplacement",
            side.server().keepsEmptyTimestamps() ? true : null);
    send(into.database(), command, "documents", documents, harmless);
  }

  /** Runs statements of {@code update}, whatever a validator says. */
  public void update(Namespace in, List<Doc> statements) {
    send(
        in.database(),
        doc("update", in.collection(), "bypassDocumentValidation", true),
        "updates",
        statements);
  }

  /** Deletes all that match any of the filters, and returns their number. */
  public long delete(Namespace from, List<Doc> filters, ErrorCode... harmless) {
    List<Doc> statements = filters.stream().map(each -> doc("q", each, "limit", 0)).toList();
    return send(from.database(), doc("delete", from.collection()), "deletes", statements, harmless);
  }

  private long send(
      String database, Doc head, String field, List<Doc> statements, ErrorCode... harmless) {
    Doc options = doc("ordered", false, "writeConcern", concern());
    AtomicLong written = new AtomicLong();
    Batches<Doc> batches =
        new Batches<>(
            STATEMENTS,
            COMMAND_BYTES,
            (batch, bytes) -> {
              DocWriter command = new DocWriter(bytes + 8 * batch.size() + 1024);
              command.copyAll(head).copyAll(options).putDocs(field, batch);
              written.addAndGet(number(run(database, command.build(), harmless), "n"));
            });
    statements.forEach(each -> batches.add(each, each.length()));
    batches.flush();
    return written.get();
  }

  /** Commits the writes of some work together, on a majority. It is not tried again. */
  public void transaction(Runnable work) {
    session.startTransaction(DURABLE);
    boolean isComplete = false;
    try {
      work.run();
      isComplete = true;
      session.commitTransaction();
    } catch (MongoException thrown) {
      throw Failure.of("commitTransaction at " + side, thrown);
    } finally {
      if (!isComplete) {
        session.abortTransaction();
      }
    }
  }

  @Override
  public void close() {
    session.close();
  }
}
