// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.overload;

import io.tapdb.acceptance.overload.Manner.Protocol;
import io.tapdb.acceptance.overload.Manner.Reading;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.testkit.Delays;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** A client that sends some commands in its manner, and stays connected until it is closed. */
final class Visit implements AutoCloseable {
  /** Begins the comment of every command, by which {@code currentOp} shows whose it is. */
  static final String MARK = "visit-";

  /** The code of the answer that stands for a connection which the node has closed. */
  static final int DISCONNECTED = -2;

  /** After this, a node that has not answered counts as hanging. */
  static final Duration TIMEOUT = Duration.ofMinutes(5);

  private static final Duration SLOW_READ = Duration.ofMillis(100);
  private static final AtomicInteger VISITS = new AtomicInteger();

  private final String comment = MARK + VISITS.incrementAndGet() + ".";
  private final Manner manner;
  private final List<Line> lines = new ArrayList<>();
  private final CountDownLatch talking;
  private final Map<Integer, Answer> answers = new ConcurrentSkipListMap<>();
  private volatile boolean closed;

  private Visit(Manner manner) {
    this.manner = manner;
    talking = new CountDownLatch(manner.connections());
  }

  /**
   * @param fields are added to each command
   */
  static Visit begin(int port, Manner manner, List<Doc> commands, Doc fields) {
    Visit visit = new Visit(manner);
    List<Doc> complete = commands.stream().map(each -> visit.completed(each, fields)).toList();
    try {
      for (int i = 0; i < manner.connections(); i++) {
        Line line = manner.protocol().connect(port);
        visit.lines.add(line);
        Thread.ofVirtual().start(() -> visit.talk(line, complete));
      }
    } catch (IOException refused) {
      visit.close();
      throw new UncheckedIOException(refused);
    }
    return visit;
  }

  /** The comment comes second, because {@code currentOp} shows only the start of a long command. */
  private Doc completed(Doc command, Doc fields) {
    DocWriter whole = new DocWriter(command.length() + 256);
    FieldCursor name = command.fields();
    name.next();
    whole.copy(name).put("comment", comment).copyAllBut(command, name.name()).copyAll(fields);
    return (command.has("$db") ? whole : whole.put("$db", "test")).build();
  }

  private void talk(Line line, List<Doc> commands) {
    try {
      for (Doc command : commands.subList(0, commands.size() - 1)) {
        line.send(command);
        read(line, command, 1, Reading.AT_ONCE);
      }
      for (int i = 0; i < manner.copies(); i++) {
        line.send(commands.getLast());
      }
      if (manner.reading() != Reading.NEVER) {
        read(line, commands.getLast(), manner.copies(), manner.reading());
      }
    } catch (IOException ended) {
      note(Answer.failure(DISCONNECTED, ended.toString()));
    } catch (RuntimeException | Error unreadable) {
      note(Answer.failure(Answer.INTERNAL_ERROR, "the client has failed: " + unreadable));
    } finally {
      talking.countDown();
    }
  }

  private void read(Line line, Doc command, int copies, Reading reading) throws IOException {
    int unfinished = copies;
    while (unfinished > 0) {
      if (reading == Reading.SLOWLY) {
        Delays.inject(SLOW_READ);
      }
      Answer answer = line.receive();
      note(answer);
      if (answer.cursor() == 0 || reading == Reading.FIRST_BATCH) {
        unfinished--;
      } else if (manner.protocol() != Protocol.STREAM) {
        line.send(getMore(answer, command));
      }
    }
  }

  private Doc getMore(Answer batch, Doc opening) {
    String[] names = batch.namespace().split("\\.", 2);
    DocWriter getMore = new DocWriter().put("getMore", batch.cursor()).put("comment", comment);
    Stream.of("lsid", "txnNumber", "autocommit")
        .filter(opening::has)
        .forEach(field -> getMore.put(field, opening.get(field)));
    return getMore.put("collection", names[1]).put("$db", names[0]).build();
  }

  private void note(Answer answer) {
    if (!closed) {
      answers.putIfAbsent(answer.code(), answer);
    }
  }

  String comment() {
    return comment;
  }

  /** Waits at most that long until the client has sent and read all that it wants to. */
  boolean awaitEnd(Duration timeout) {
    try {
      return talking.await(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(stopped);
    }
  }

  /** The first answer with each code. */
  List<Answer> answers() {
    return List.copyOf(answers.values());
  }

  @Override
  public void close() {
    closed = true;
    lines.forEach(Line::close);
  }
}
