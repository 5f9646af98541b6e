// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.released;

import static io.tapdb.acceptance.released.Expected.collection;
import static io.tapdb.acceptance.released.Expected.database;
import static io.tapdb.acceptance.released.Expected.plain;
import static io.tapdb.acceptance.released.Expected.relaxed;
import static io.tapdb.acceptance.released.Expected.run;
import static io.tapdb.acceptance.released.Expected.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.driver.TapClient;
import io.tapdb.harness.set.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bson.BsonArray;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonString;
import org.bson.BsonValue;
import org.bson.Document;

/** What a set had and answered at each of its named moments, as expected since 0.8.0. */
record ExpectedMoments(Expected expected) {
  static final Set<String> CHECKED =
      Set.of("moments", "searchIndexes", "queries", "laterWrites", "link", "job");

  /** The moment at which the set ended. */
  static final String KILLED = "killed";

  /** Follows a moment in the name of answers that hold after {@link #writeLater}. */
  static final String LATER = ", later";

  /** Ends the name of answers that need the {@link #options}. */
  static final String SCRIPTS = ", scripts";

  private static final Duration BUILDING = Duration.ofMinutes(5);

  /** The options with which a node gives all answers. */
  List<String> options() {
    boolean hasScripts =
        expected.list("queries").stream()
            .flatMap(query -> query.getDocument("answers").keySet().stream())
            .anyMatch(moment -> moment.endsWith(SCRIPTS));
    return hasScripts ? List.of("--javascript") : List.of();
  }

  /** Compares the answers that need JavaScript. */
  void checkScripts(TapClient node, String moment) {
    if (!options().isEmpty()) {
      checkAnswers(node, moment + SCRIPTS);
    }
  }

  /** Compares collections, search indexes and answers. */
  void check(TapClient node, String moment) {
    Inventory.compare(Inventory.take(node), plain(inventory(moment)));
    checkSearchIndexes(node, moment);
    checkAnswers(node, moment);
  }

  private BsonDocument inventory(String moment) {
    return expected.document("moments").getDocument(moment);
  }

  private void checkSearchIndexes(TapClient node, String moment) {
    for (String namespace : inventory(moment).keySet()) {
      BsonDocument options = inventory(moment).getDocument(namespace).getDocument("options");
      if (!options.containsKey("viewOn") && !options.containsKey("timeseries")) {
        checkSearchIndexes(node, namespace, moment);
      }
    }
  }

  /** Waits until the search indexes of a collection are built, and compares their definitions. */
  private void checkSearchIndexes(TapClient node, String namespace, String moment) {
    TestCluster.await(
        "the search indexes of " + namespace,
        BUILDING,
        () -> searchIndexes(node, namespace).stream().allMatch(ExpectedMoments::isBuilt));
    assertThat(searchIndexes(node, namespace))
        .map(index -> fields(index, "name", "id", "type", "latestVersion", "latestDefinition"))
        .as("search indexes of %s at '%s'", namespace, moment)
        .containsExactlyInAnyOrderElementsOf(
            wantedIndexes(namespace, moment)
                .map(index -> fields(index, "name", "id", "type", "version", "definition"))
                .toList());
  }

  /** Compares the definitions of a collection that was made anew, so without ids and versions. */
  void checkDefinitions(TapClient node, String namespace, String moment) {
    Document found = Inventory.take(node).get(namespace, Document.class);
    Document wanted = plain(inventory(moment).getDocument(namespace));
    assertThat(found.get("options")).isEqualTo(wanted.get("options"));
    assertThat(found.get("indexes", Document.class).keySet())
        .isEqualTo(wanted.get("indexes", Document.class).keySet());
    assertThat(searchIndexes(node, namespace))
        .map(index -> fields(index, "name", "type", "latestDefinition"))
        .containsExactlyInAnyOrderElementsOf(
            wantedIndexes(namespace, moment)
                .map(index -> fields(index, "name", "type", "definition"))
                .toList());
  }

  private Stream<BsonDocument> wantedIndexes(String namespace, String moment) {
    return expected.list("searchIndexes").stream()
        .filter(index -> text(index, "ns").equals(namespace))
        .filter(index -> index.getArray("in").contains(new BsonString(moment)));
  }

  private static List<BsonValue> fields(BsonDocument document, String... names) {
    return Stream.of(names).map(document::get).toList();
  }

  private static List<BsonDocument> searchIndexes(TapClient node, String namespace) {
    BsonDocument list =
        new BsonDocument("listSearchIndexes", new BsonString(collection(namespace)));
    return rows(run(node, database(namespace), list));
  }

  private static boolean isBuilt(BsonDocument index) {
    return text(index, "status").equals("READY")
        && index.getArray("statusDetail").stream()
            .noneMatch(member -> member.asDocument().containsKey("stagedIndex"));
  }

  private static List<BsonDocument> rows(BsonDocument reply) {
    return relaxed(reply).getDocument("cursor").getArray("firstBatch").stream()
        .map(BsonValue::asDocument)
        .toList();
  }

  /** Writes into what was stored, lets the link carry it, and runs the job. */
  void writeLater(TapClient primary, boolean isRestored) {
    for (BsonDocument write : expected.list("laterWrites")) {
      Expected.checkCode(primary, write.clone().append("code", new BsonInt32(0)));
    }
    BsonDocument link = expected.document("link");
    String target = text(link, "target");
    if (isRestored) {
      Expected.startLink(primary, target);
    }
    Document last = new Document("_id", link.getInt32("last").getValue());
    RunningDirectories.awaitIn(primary, database(target), collection(target), last);
    expected.checkJob(primary, isRestored);
  }

  /** Compares the answers that hold after {@link #writeLater}. */
  void checkLater(TapClient node, String moment) {
    checkSearchIndexes(node, moment);
    checkAnswers(node, moment + LATER);
    checkScripts(node, moment + LATER);
  }

  private void checkAnswers(TapClient node, String moment) {
    List<BsonDocument> queries =
        expected.list("queries").stream()
            .filter(query -> query.getDocument("answers").containsKey(moment))
            .toList();
    assertThat(queries).as("queries at '%s'", moment).isNotEmpty();
    for (BsonDocument query : queries) {
      checkAnswer(node, query, moment);
      if (query.getDocument("keysAtMost", new BsonDocument()).containsKey(moment)) {
        checkKeys(node, query, moment);
      }
    }
  }

  private static void checkAnswer(TapClient node, BsonDocument query, String moment) {
    String what = text(query, "name") + " at '" + moment + "'";
    BsonArray wanted = query.getDocument("answers").getArray(moment);
    List<BsonValue> found =
        rows(run(node, text(query, "db"), query.getDocument("command"))).stream()
            .map(row -> row.keySet().equals(Set.of("_id")) ? row.get("_id") : row)
            .toList();
    if (query.containsKey("atLeast")) {
      BsonArray share = query.getArray("atLeast");
      assertThat(found).as(what).doesNotHaveDuplicates().hasSize(share.get(1).asInt32().getValue());
      assertThat(found)
          .as(what)
          .filteredOn(wanted::contains)
          .hasSizeGreaterThanOrEqualTo(share.get(0).asInt32().getValue());
    } else {
      double tolerance = query.getNumber("tolerance", new BsonInt32(0)).doubleValue();
      assertThat(isClose(new BsonArray(found), wanted, tolerance))
          .as("%s: %s instead of %s", what, found, wanted.getValues())
          .isTrue();
    }
  }

  /** The answers come from a model, whose numbers need not have the same types. */
  private static boolean isClose(BsonValue found, BsonValue wanted, double tolerance) {
    if (found.isNumber() && wanted.isNumber() && (found.isDouble() || wanted.isDouble())) {
      double difference = found.asNumber().doubleValue() - wanted.asNumber().doubleValue();
      return found.equals(wanted) || Math.abs(difference) <= tolerance;
    }
    if (found instanceof BsonArray one && wanted instanceof BsonArray other) {
      return one.size() == other.size()
          && IntStream.range(0, one.size())
              .allMatch(i -> isClose(one.get(i), other.get(i), tolerance));
    }
    if (found instanceof BsonDocument one && wanted instanceof BsonDocument other) {
      return one.keySet().equals(other.keySet())
          && one.keySet().stream()
              .allMatch(name -> isClose(one.get(name), other.get(name), tolerance));
    }
    return found.equals(wanted);
  }

  private static BsonDocument explain(TapClient node, BsonDocument query) {
    BsonDocument explain =
        new BsonDocument("explain", query.get("command"))
            .append("verbosity", new BsonString("executionStats"));
    return run(node, text(query, "db"), explain);
  }

  /** For a node with the release's search files: an answer by a scan says nothing about a graph. */
  void checkGraphs(TapClient node, String moment) {
    expected.list("queries").stream()
        .filter(query -> query.getBoolean("graph", BsonBoolean.FALSE).getValue())
        .filter(query -> query.getDocument("answers").containsKey(moment))
        .forEach(query -> checkGraph(node, query, moment));
  }

  private static void checkGraph(TapClient node, BsonDocument query, String moment) {
    BsonDocument way = explain(node, query);
    assertThat(sum(way, "graphSearches"))
        .as("graphs walked to the end for %s at '%s': %s", text(query, "name"), moment, way)
        .isGreaterThan(sum(way, "abandonedGraphSearches"));
  }

  /** The sum of the fields with that name, at any depth. */
  private static long sum(BsonValue value, String name) {
    if (value instanceof BsonDocument document) {
      return document.getNumber(name, new BsonInt32(0)).longValue()
          + sum(new BsonArray(List.copyOf(document.values())), name);
    }
    return value instanceof BsonArray all
        ? all.stream().mapToLong(each -> sum(each, name)).sum()
        : 0;
  }

  private static void checkKeys(TapClient node, BsonDocument query, String moment) {
    BsonDocument work = explain(node, query).getDocument("executionStats");
    assertThat(work.getNumber("totalKeysExamined").intValue())
        .as("keys examined for %s at '%s'", text(query, "name"), moment)
        .isLessThanOrEqualTo(query.getDocument("keysAtMost").getInt32(moment).getValue());
  }
}
