// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.tapdb.driver.TapClient;
import io.tapdb.shell.demo.TestNode;
import io.tapdb.shell.print.Palette;
import io.tapdb.shell.script.ResultPrinter.Form;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.bson.Document;
import org.graalvm.polyglot.PolyglotException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Change streams of scripts on a real set of one node. */
@Tag("full")
class ChangeStreamScriptsTest {
  @TempDir private static Path directory;
  private static final Lines OUTPUT = new Lines();
  private static TestNode node;
  private static TapClient client;
  private static ScriptEngine engine;

  /** What is printed, for another thread to look at. */
  private record Lines(List<String> all) implements ShellOutput {
    Lines() {
      this(new CopyOnWriteArrayList<>());
    }

    @Override
    public Palette palette() {
      return Palette.PLAIN;
    }

    @Override
    public void line(String text) {
      all.add(text);
    }

    @Override
    public void raw(String text) {
      all.add(text);
    }

    @Override
    public void quit(int code) {
      all.add("quit " + code);
    }
  }

  @BeforeAll
  static void start() throws Exception {
    node = TestNode.start(directory, "--replSet", "rs0");
    client = node.client("shop");
    Document member = new Document("_id", 0).append("host", node.host());
    engine = new ScriptEngine(OUTPUT);
    engine.start(new ShellClient(client));
    engine.eval(
        "rs.initiate({_id: 'rs0', members: ["
            + member.toJson()
            + "]});"
            + "while (!db.hello().isWritablePrimary) { sleep(20) }",
        "test");
  }

  @AfterAll
  static void stop() throws InterruptedException {
    engine.close();
    client.close();
    node.close();
  }

  @BeforeEach
  void emptyStock() {
    engine.eval("db.stock.deleteMany({}); db.createCollection('other')", "test");
    OUTPUT.all().clear();
  }

  private static String value(String script) {
    return engine.eval(script, "test").toString();
  }

  @Test
  void aNamedReaderGoesOnAfterWhatItHasAcknowledged() {
    assertThat(
            value(
                """
                {
                  db.orders.watch([], { name: 'NEW' }).close();
                  db.orders.insertMany([{ _id: 1 }, { _id: 2 }, { _id: 3 }]);
                  const take = (acknowledges) => {
                    const stream = db.orders.watch([], { name: 'NEW' });
                    const id = stream.next().documentKey._id;
                    acknowledges && stream.acknowledge();
                    stream.close();
                    return id;
                  };
                  [take(true), take(false), take(true), take(false), db.orders.dropReader('NEW').ok].join();
                }
                """))
        .isEqualTo("1,2,2,3,1");
  }

  @Test
  void aCollectionADatabaseAndAllOfThemAreWatched() {
    assertThat(
            value(
                """
                {
                  const streams = [
                    db.stock.watch([{ $match: { operationType: 'insert' } }]), db.watch(), db.getMongo().watch(),
                  ];
                  db.stock.insertOne({ _id: 1 });
                  db.other.insertOne({ _id: 2 });
                  db.getSiblingDB('more').stock.insertOne({ _id: 3 });
                  db.stock.insertOne({ _id: 4 });
                  const shown = streams.map((stream) => {
                    const ids = [];
                    stream.forEach((change) => ids.push(change.documentKey._id) && change.documentKey._id !== 4);
                    stream.close();
                    return ids.join() + stream.isClosed();
                  });
                  shown.join(' ');
                }
                """))
        .isEqualTo("1,4true 1,2,4true 1,2,3,4true");
  }

  @Test
  void aStreamContinuesWithTheTokenOfAnother() {
    assertThat(
            value(
                """
                {
                  const first = db.stock.watch({ maxAwaitTimeMS: 10 });
                  const nothing = first.tryNext();
                  db.stock.insertMany([{ _id: 1 }, { _id: 2 }]);
                  const change = first.next();
                  const token = first.getResumeToken();
                  first.close();
                  db.stock.updateOne({ _id: 2 }, { $set: { a: 1 } });
                  const next = db.stock.watch([], { resumeAfter: token, fullDocument: 'updateLookup', maxAwaitTimeMS: 500 });
                  const types = next.toArray().map((one) => one.operationType + one.fullDocument.a);
                  [nothing, change.operationType, next.isClosed(), ...types].join();
                }
                """))
        .isEqualTo(",insert,false,insertundefined,update1");
  }

  @Test
  void aDroppedCollectionEndsIt() {
    assertThat(
            value(
                """
                {
                  const stream = db.gone.watch();
                  db.gone.insertOne({});
                  db.gone.drop();
                  const types = [];
                  while (stream.hasNext()) types.push(stream.next().operationType);
                  [...types, stream.isClosed(), stream.tryNext()].join();
                }
                """))
        .isEqualTo("insert,drop,invalidate,true,");
  }

  @Test
  void anOptionThatDoesNotExistIsRefused() {
    PolyglotException failure =
        catchThrowableOfType(
            PolyglotException.class, () -> value("db.stock.watch([], {fullDocuments: 1})"));
    assertThat(ScriptFailure.of(failure).message())
        .isEqualTo("A change stream has no option 'fullDocuments'");
  }

  @Test
  @Timeout(60)
  void changesArePrintedAsTheyComeUntilAnInterrupt() throws Exception {
    ResultPrinter printer = new ResultPrinter(engine, OUTPUT, Form.PAGES);
    CountDownLatch ended = new CountDownLatch(1);
    Thread user = Thread.ofVirtual().start(() -> insertAndInterrupt(ended));
    engine.eval("var followed = db.stock.watch()", "test");
    printer.print(engine.eval("followed", "test"));
    ended.countDown();
    user.join();
    boolean unused = Thread.interrupted();
    assertThat(OUTPUT.all()).hasSize(2);
    assertThat(OUTPUT.all().getFirst()).isEqualTo("Changes appear here; Ctrl-C ends that.");
    assertThat(OUTPUT.all().getLast()).contains("operationType: 'insert'", "_id: 7");
    assertThat(value("followed.isClosed() + typeof followed.getResumeToken()._data"))
        .isEqualTo("truestring");
  }

  private static void insertAndInterrupt(CountDownLatch ended) {
    try {
      boolean inserted = false;
      while (!ended.await(50, TimeUnit.MILLISECONDS)) {
        if (OUTPUT.all().size() == 1 && !inserted) {
          inserted = true;
          client.database().collection("stock").insertOne(new Document("_id", 7));
        } else if (OUTPUT.all().size() > 1) {
          engine.interrupt();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
