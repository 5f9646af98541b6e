// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCommandException;
import io.tapdb.driver.TapDatabase;
import io.tapdb.driver.TapReadPreference;
import io.tapdb.harness.set.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.bson.BsonArray;
import org.bson.BsonBinary;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonInt64;
import org.bson.BsonNull;
import org.bson.BsonString;
import org.bson.BsonValue;
import org.bson.Document;
import org.bson.codecs.BsonDocumentCodec;

/**
 * The file {@code expected.json} next to others' archives, with a check for each of its keys. A
 * check whose key the file lacks does nothing. A file that {@link #namesMoments} has most of its
 * checks in {@link ExpectedMoments}, {@link ExpectedRecords} and {@link ExpectedBackups}.
 */
final class Expected {
  private static final Set<String> CHECKED =
      Set.of(
          "ports",
          "moments",
          "local",
          "queries",
          "refused",
          "users",
          "changeStream",
          "namedReader",
          "links",
          "job",
          "rollback",
          "retriedWrite",
          "set",
          "servedBackups",
          "plans",
          "writeBlock",
          "authorLoses",
          "retriedMeasurements",
          "laterWrites");

  private static final Pattern INDEX_NAME = Pattern.compile("\"indexName\": \"([^\"]*)\"");

  private static final List<Integer> USUAL_PORTS = List.of(26_301, 26_302, 26_303);

  private final BsonDocument all;

  Expected(Path directory) throws IOException {
    all = BsonDocument.parse(Files.readString(directory.resolve("expected.json")));
  }

  /** Whether it has the form of 0.8.0 and later, with all that differs by moment under its name. */
  boolean namesMoments() {
    return all.isDocument("moments");
  }

  Set<String> keys() {
    return all.keySet();
  }

  BsonValue value(String key) {
    return all.get(key);
  }

  BsonDocument document(String key) {
    return all.getDocument(key);
  }

  BsonArray array(String key) {
    return all.getArray(key);
  }

  /** The keys that have no check of their own, and so must be inventories. */
  Set<String> inventories() {
    Set<String> names = new TreeSet<>(all.keySet());
    names.removeAll(CHECKED);
    return names;
  }

  List<Integer> ports() {
    return all.containsKey("ports")
        ? all.getArray("ports").stream().map(port -> port.asInt32().getValue()).toList()
        : USUAL_PORTS;
  }

  /** Options for the nodes, so that no check waits a minute for expiry. */
  List<String> options() {
    return all.containsKey("laterWrites")
        ? List.of("--setParameter", "ttlMonitorSleepSecs=1")
        : List.of();
  }

  /** The restores of the backup, each with {@code options} and the name of its inventory. */
  List<Document> moments() {
    return list("moments").stream().map(Expected::plain).toList();
  }

  /** {@code USER:PASSWORD@} of the first user, who may do everything; empty without users. */
  String root() {
    return list("users").stream().findFirst().map(Expected::login).orElse("");
  }

  void checkInventory(TapClient node, String name) {
    Inventory.compare(Inventory.take(node), plain(all.getDocument(name)));
  }

  void checkLocal(RunningDirectories set) {
    for (BsonDocument byPort : list("local")) {
      byPort.forEach(
          (port, inventory) -> {
            Document wanted = plain(inventory.asDocument());
            Document found = Inventory.ofLocal(set.at(Integer.parseInt(port)), wanted.keySet());
            Inventory.compare(found, wanted);
          });
    }
  }

  void checkQueries(TapClient node) {
    for (BsonDocument query : list("queries")) {
      BsonDocument reply = run(node, text(query, "db"), query.getDocument("command"));
      BsonValue answer =
          query.containsKey("field")
              ? relaxed(reply).get(text(query, "field"))
              : relaxed(reply).getDocument("cursor").get("firstBatch");
      assertThat(answer).as(text(query, "name")).isEqualTo(query.get("answer"));
    }
  }

  void checkPlans(TapClient node) {
    for (BsonDocument plan : list("plans")) {
      BsonDocument explain = new BsonDocument("explain", plan.get("command"));
      String winner =
          run(node, text(plan, "db"), explain)
              .getDocument("queryPlanner")
              .getDocument("winningPlan")
              .toJson();
      assertThat(INDEX_NAME.matcher(winner).results().map(name -> name.group(1)))
          .as(text(plan, "name"))
          .isEqualTo(plain(plan).getList("indexes", String.class));
    }
  }

  /** The identity of the set, and the backups that it has served. */
  void checkSet(TapClient member) {
    if (all.containsKey("set")) {
      BsonDocument config = admin(member, "{replSetGetConfig: 1}").getDocument("config");
      assertThat(config.getDocument("settings").get("replicaSetId"))
          .isEqualTo(all.getArray("set").get(0));
      assertThat(config.getArray("members").stream().map(each -> each.asDocument().get("host")))
          .containsExactlyElementsOf(all.getArray("set").get(1).asArray());
    }
    if (all.containsKey("servedBackups")) {
      assertThat(relaxed(admin(member, "{serverStatus: 1}").getDocument("backups")).get("runs"))
          .isEqualTo(all.get("servedBackups"));
    }
  }

  /** Sends a user's write, which changes a document unless writes are blocked. */
  void checkWriteBlock(RunningDirectories set, boolean isBlocked) {
    for (BsonDocument write : list("writeBlock")) {
      BsonDocument user =
          list("users").stream()
              .filter(each -> each.get("user").equals(write.get("user")))
              .findFirst()
              .orElseThrow();
      try (TapClient client = set.primaryAs(login(user), text(user, "db"))) {
        checkCode(client, write.clone().append("code", new BsonInt32(isBlocked ? 371 : 0)));
      }
    }
  }

  /** The session belongs to {@code root}. */
  void checkRetriedMeasurements(RunningDirectories set) {
    for (BsonDocument write : list("retriedMeasurements")) {
      BsonBinary session = new BsonBinary(UUID.fromString(text(write, "session")));
      BsonDocument command =
          write
              .getDocument("command")
              .clone()
              .append("lsid", new BsonDocument("id", session))
              .append("txnNumber", new BsonInt64(write.getNumber("txnNumber").longValue()));
      String namespace = text(write, "db") + "." + text(command, "insert");
      try (TapClient primary = set.primaryAs(root(), "admin")) {
        long before = count(primary, namespace);
        assertThat(primary.database(text(write, "db")).runCommand(command))
            .containsEntry("n", 2)
            .doesNotContainKey("writeErrors");
        assertThat(count(primary, namespace)).isEqualTo(before);
      }
    }
  }

  /** Writes into what the release has stored, and compares the result before and after a flush. */
  void checkLaterWrites(TapClient primary) {
    for (BsonDocument later : list("laterWrites")) {
      for (BsonValue write : later.getArray("commands")) {
        checkCode(primary, write.asDocument().clone().append("code", new BsonInt32(0)));
      }
      BsonDocument expires = later.getDocument("expires");
      TestCluster.await(
          "expiry",
          () -> count(primary, text(expires, "ns")) == expires.getInt32("left").getValue());
      checkHashes(primary, later.getDocument("sha256OfDocuments"));
      admin(primary, "{fsync: 1}");
      checkHashes(primary, later.getDocument("sha256OfDocuments"));
    }
  }

  private static void checkHashes(TapClient node, BsonDocument hashes) {
    Document found = Inventory.take(node);
    for (String namespace : hashes.keySet()) {
      assertThat(found.get(namespace, Document.class))
          .as(namespace)
          .containsEntry("sha256OfDocuments", text(hashes, namespace));
    }
  }

  /** Takes a privilege from the author of a link, which then carries nothing. */
  void checkAuthorLoses(TapClient primary) {
    for (BsonDocument loss : list("authorLoses")) {
      run(primary, text(loss, "db"), loss.getDocument("command"));
      String target = text(loss, "target");
      long before = count(primary, target);
      insertAtOrigin(primary, loss);
      TestCluster.await(
          "the refusal in the report",
          () -> reported(primary, target).toString().contains(text(loss, "report")));
      assertThat(count(primary, target)).isEqualTo(before);
    }
  }

  void checkRefused(TapClient primary) {
    list("refused").forEach(write -> checkCode(primary, write));
  }

  void checkUsers(RunningDirectories set) {
    for (BsonDocument user : list("users")) {
      try (TapClient client = set.primaryAs(login(user), text(user, "db"))) {
        List<Document> roles =
            RunningDirectories.run(client, "admin", "{connectionStatus: 1}")
                .get("authInfo", Document.class)
                .getList("authenticatedUserRoles", Document.class);
        assertThat(roles)
            .map(role -> role.get("db") + "." + role.get("role"))
            .containsExactlyInAnyOrderElementsOf(plain(user).getList("roles", String.class));
        user.getArray("commands", new BsonArray())
            .forEach(command -> checkCode(client, command.asDocument()));
      }
    }
  }

  void checkChangeStream(TapClient member) {
    for (BsonDocument stream : list("changeStream")) {
      List<BsonValue> wanted = stream.getArray("events");
      String namespace = text(stream, "ns");
      boolean isTyped =
          text(wanted.getFirst().asDocument().getDocument("_id"), "_data").startsWith("82");
      Function<BsonValue, BsonDocument> asReleased =
          isTyped ? BsonValue::asDocument : Expected::withoutAdditions;
      assertThat(events(member, namespace, stream.getDocument("options"), wanted.size()))
          .map(asReleased)
          .isEqualTo(wanted);
      BsonDocument resume =
          new BsonDocument("resumeAfter", wanted.getFirst().asDocument().get("_id"));
      assertThat(events(member, namespace, resume, 1))
          .map(event -> asReleased.apply(event).get("_id"))
          .containsExactly(wanted.get(1).asDocument().get("_id"));
    }
  }

  /** An event without what 0.6.0 lacked of MongoDB's form: the token's prefix and the user. */
  private static BsonDocument withoutAdditions(BsonValue event) {
    BsonDocument older = event.asDocument().clone();
    BsonDocument token = older.getDocument("_id");
    token.put("_data", new BsonString(text(token, "_data").replaceFirst("^82", "")));
    older.getDocument("lsid", new BsonDocument()).remove("uid");
    return older;
  }

  /** Reading acknowledges, so this holds once. */
  void checkNamedReader(TapClient primary) {
    for (BsonDocument reader : list("namedReader")) {
      List<BsonValue> wanted = reader.getArray("nextKeys");
      BsonDocument options = new BsonDocument("name", reader.get("name"));
      assertThat(events(primary, text(reader, "ns"), options, wanted.size()))
          .map(event -> event.asDocument().get("documentKey", BsonNull.VALUE))
          .isEqualTo(wanted);
    }
  }

  /** Enables the links that a restore has left disabled. */
  void startLinks(TapClient primary) {
    list("links").forEach(link -> startLink(primary, text(link, "target")));
  }

  static void startLink(TapClient primary, String target) {
    assertThat(reported(primary, target))
        .isNotEmpty()
        .allMatch(each -> text(each, "state").equals("DISABLED"));
    run(primary, "admin", new BsonDocument("startReplication", new BsonString(target)));
  }

  void checkLinks(TapClient primary) {
    for (BsonDocument link : list("links")) {
      String target = text(link, "target");
      Document inserted = insertAtOrigin(primary, link);
      RunningDirectories.awaitIn(primary, database(target), collection(target), inserted);
      if (link.containsKey("authors")) {
        assertThat(reported(primary, target).stream().map(each -> each.get("author")))
            .containsExactlyElementsOf(link.getArray("authors"));
      }
    }
  }

  private static Document insertAtOrigin(TapClient primary, BsonDocument link) {
    String origin = text(link, "origin");
    Document inserted = plain(link.getDocument("insert"));
    primary.database(database(origin)).collection(collection(origin)).insertOne(inserted);
    return inserted;
  }

  /** The links into a collection, as {@code replicationReport} shows them. */
  private static List<BsonDocument> reported(TapClient primary, String target) {
    return admin(primary, "{replicationReport: 1}").getArray("links").stream()
        .map(BsonValue::asDocument)
        .filter(link -> text(link, "target").equals(target))
        .toList();
  }

  void checkJob(TapClient primary, boolean isPaused) {
    for (BsonDocument job : list("job")) {
      BsonDocument find = BsonDocument.parse("{find: 'jobs'}");
      BsonArray jobs = run(primary, "config", find).getDocument("cursor").getArray("firstBatch");
      assertThat(jobs).hasSize(1);
      Document stored = plain(jobs.getFirst().asDocument());
      assertThat(stored).containsAllEntriesOf(plain(job));
      assertThat(stored.getBoolean("enabled", true)).isEqualTo(!isPaused);

      String origin = text(job.getDocument("run"), "from");
      String target = text(job.getDocument("run"), "cloneCollection");
      primary.database(database(target)).collection(collection(target)).deleteMany(new Document());
      run(primary, "admin", new BsonDocument("runJob", job.get("_id")));
      Document query = plain(job.getDocument("run").getDocument("query", new BsonDocument()));
      assertThat(count(primary, target)).isPositive().isEqualTo(count(primary, origin, query));
    }
  }

  /** Reads the files of a member in the directory of its set. */
  void checkRollback(Path set) {
    for (BsonDocument rollback : list("rollback")) {
      String dbpath = set.resolve(text(rollback, "folder")).toString();
      ToolRun shown =
          ToolRun.of("rollback", "show", "--dbpath", dbpath, "--ns", text(rollback, "ns"));
      List<BsonValue> changes = new ArrayList<>();
      for (String line : shown.out().lines().toList()) {
        BsonDocument change = BsonDocument.parse(line);
        change.keySet().retainAll(Set.of("before", "after"));
        changes.add(change);
      }
      assertThat(changes)
          .as(shown.err())
          .containsExactlyInAnyOrderElementsOf(rollback.getArray("changes"));
    }
  }

  /** The session belongs to no user, so this needs a client without a login. */
  void checkRetriedWrite(TapClient primary) {
    for (BsonDocument write : list("retriedWrite")) {
      if (!write.containsKey("command")) {
        continue;
      }
      BsonDocument command = BsonDocument.parse("{" + text(write, "command") + "}");
      command.append("txnNumber", new BsonInt64(command.getNumber("txnNumber").longValue()));
      Document reply = primary.database("shop").runCommand(command);
      assertThat(reply).containsEntry("n", 2).doesNotContainKey("writeErrors");
    }
  }

  static void checkCode(TapClient client, BsonDocument asked) {
    int code;
    try {
      BsonDocument reply = run(client, text(asked, "db"), asked.getDocument("command"));
      BsonArray errors = reply.getArray("writeErrors", new BsonArray());
      code = errors.isEmpty() ? 0 : errors.getFirst().asDocument().getInt32("code").getValue();
    } catch (TapCommandException refused) {
      code = refused.code();
    }
    assertThat(code).as(asked.toJson()).isEqualTo(asked.getInt32("code").getValue());
  }

  private static List<BsonValue> events(
      TapClient node, String namespace, BsonDocument options, int count) {
    BsonDocument open =
        new BsonDocument("aggregate", new BsonString(collection(namespace)))
            .append("pipeline", new BsonArray(List.of(new BsonDocument("$changeStream", options))))
            .append("cursor", new BsonDocument());
    BsonDocument cursor = run(node, database(namespace), open).getDocument("cursor");
    List<BsonValue> events = new ArrayList<>(relaxed(cursor).getArray("firstBatch"));
    BsonDocument more =
        new BsonDocument("getMore", cursor.get("id")).append("collection", open.get("aggregate"));
    TestCluster.await(
        count + " events of " + namespace,
        () -> {
          if (events.size() < count) {
            BsonDocument next = run(node, database(namespace), more).getDocument("cursor");
            events.addAll(relaxed(next).getArray("nextBatch"));
          }
          return events.size() >= count;
        });
    return events.subList(0, count);
  }

  static BsonDocument run(TapClient node, String database, BsonDocument command) {
    TapDatabase any =
        node.database(database).withReadPreference(TapReadPreference.SECONDARY_PREFERRED);
    return any.runCommand(command, new BsonDocumentCodec());
  }

  static BsonDocument admin(TapClient node, String command) {
    return run(node, "admin", BsonDocument.parse(command));
  }

  private static long count(TapClient node, String namespace) {
    return count(node, namespace, new Document());
  }

  private static long count(TapClient node, String namespace, Document filter) {
    return node.database(database(namespace))
        .collection(collection(namespace))
        .countDocuments(filter);
  }

  /** The documents under a key: none, one, or those of an array. */
  List<BsonDocument> list(String key) {
    BsonValue value = all.get(key, new BsonArray());
    return value.isArray()
        ? value.asArray().stream().map(BsonValue::asDocument).toList()
        : List.of(value.asDocument());
  }

  /** With the types that numbers have after a round through the file's format. */
  static BsonDocument relaxed(BsonDocument document) {
    return BsonDocument.parse(document.toJson());
  }

  static Document plain(BsonDocument document) {
    return Document.parse(document.toJson());
  }

  private static String login(BsonDocument user) {
    return text(user, "user") + ":" + text(user, "password") + "@";
  }

  static String text(BsonDocument document, String field) {
    return document.getString(field).getValue();
  }

  static String database(String namespace) {
    return namespace.substring(0, namespace.indexOf('.'));
  }

  static String collection(String namespace) {
    return namespace.substring(namespace.indexOf('.') + 1);
  }
}
