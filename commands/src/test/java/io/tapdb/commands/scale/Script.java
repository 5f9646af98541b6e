// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.scale;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.tapdb.commands.Pending;
import io.tapdb.commands.TestNode;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.replica.auth.access.TestClient;
import io.tapdb.replica.port.Connection;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Runs the requests of {@code requests.txt} on one node, and counts the bytes that each allocates.
 */
final class Script {
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
  private static final int MAX_WAIT_MILLIS = 5000;

  private final Tenants tenants;
  private final Map<String, String> words = new HashMap<>();

  /**
   * One request.
   *
   * @param code of the expected error; 0 for none
   * @param lists what it lists or reads by its nature; empty if its cost must not grow
   */
  record Row(int line, String database, String request, int code, String lists) {
    String command() {
      return request.substring(1, request.indexOf(':'));
    }
  }

  Script(Tenants tenants) {
    this.tenants = tenants;
  }

  static List<Row> rows() {
    try (InputStream file = Script.class.getResourceAsStream("requests.txt")) {
      List<String> lines = new String(file.readAllBytes(), UTF_8).lines().toList();
      return IntStream.range(0, lines.size())
          .filter(i -> !lines.get(i).isEmpty() && !lines.get(i).startsWith("#"))
          .mapToObj(i -> row(i + 1, lines.get(i).split(" \\| ", -1)))
          .toList();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private static Row row(int line, String[] cells) {
    String remark = cells.length > 2 ? cells[2] : "";
    boolean fails = remark.startsWith("fails ");
    int code = fails ? Integer.parseInt(remark.substring("fails ".length())) : 0;
    return new Row(line, cells[0], cells[1], code, fails ? "" : remark);
  }

  /** Prepares another pass through the rows. */
  void beginRound(int round) {
    words.put("ROUND", Integer.toString(round));
    words.put(
        "LSID",
        String.format(Locale.ROOT, "{id: {$uuid: '00000001-0000-4000-8000-%012d'}}", round));
    // a search in the oplog reads up to 64 KiB from a mark; this puts one at the same place on all
    tenants.node().ok("padding", "{insert: 'c', documents: [{a: '" + "x".repeat(70_000) + "'}]}");
  }

  /** Runs a request. */
  long bytesOf(Row row) {
    TestNode node = tenants.node();
    String text = row.request();
    for (Map.Entry<String, String> word : words.entrySet()) {
      text = text.replace(word.getKey(), word.getValue());
    }
    Doc request = Json.parse(text);
    boolean ofMember = row.database().startsWith("member:");
    String database = row.database().substring(row.database().indexOf(':') + 1);
    Connection from =
        ofMember
            ? node.connection()
            : row.database().startsWith("guest:") ? guest() : tenants.root();

    long before = THREADS.getCurrentThreadAllocatedBytes();
    Pending pending = tenants.run(from, database, request);
    long bytes = THREADS.getCurrentThreadAllocatedBytes() - before;

    // periodic work is no part of a request, but some wait for it
    for (int millis = 0; !pending.isDone() && millis < MAX_WAIT_MILLIS; millis += 100) {
      node.allowFlush();
      node.context().data().wakeFlusher();
      node.threads().advance(100);
    }
    Doc reply = pending.reply();
    assertThat(TestClient.code(reply)).as("%s: %s", row, reply).isEqualTo(row.code());
    assertThat(reply.has("writeErrors")).as("%s: %s", row, reply).isFalse();
    remember("CURSOR", reply, "cursor.id");
    remember("TOKEN", reply, "cursor.postBatchResumeToken");
    return bytes;
  }

  private static Connection guest() {
    Connection guest = new Connection(7, "10.0.0.8:50000");
    guest.local("10.0.0.1:27017");
    return guest;
  }

  private void remember(String word, Doc reply, String path) {
    Value found = TestNode.at(reply, path);
    if (!found.isMissing()) {
      words.put(word, found.toString());
    }
  }
}
