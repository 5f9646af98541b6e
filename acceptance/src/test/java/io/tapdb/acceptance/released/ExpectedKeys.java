// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.released;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.bson.BsonDocument;
import org.bson.BsonValue;

/**
 * The keys that have a check in a file that {@linkplain Expected#namesMoments names its moments}.
 * Any other key fails, also an inner one, since nothing would notice that it does not hold.
 */
final class ExpectedKeys {
  /** They say how the archives were made, and nothing in these depends on them. */
  private static final Set<String> DESCRIPTIVE = Set.of("release", "s3Port");

  /** By the path of a document, or of the documents of an array. Others are compared whole. */
  private static final Map<String, String> INNER =
      Map.ofEntries(
          Map.entry("history", "events samples day killed places lineage"),
          Map.entry("comparison", "differences last"),
          Map.entry("backups", "dir key names spans prune"),
          Map.entry("backups.prune", "options leaves"),
          Map.entry("refusedKeys", "dir key says"),
          Map.entry("drill", "dir key result"),
          Map.entry("restores", "dir key options moment laterWrites definitions searchFiles"),
          Map.entry("users", "user db password roles commands"),
          Map.entry("users.commands", "db command code"),
          Map.entry("refused", "name db command code"),
          Map.entry("laterWrites", "name db command"),
          Map.entry("link", "target last"),
          Map.entry("searchIndexes", "ns name id type version definition in"),
          Map.entry("queries", "name db command answers tolerance atLeast keysAtMost graph"));

  private ExpectedKeys() {}

  static void check(Expected expected) {
    Set<String> known = new TreeSet<>(Set.of("ports", "users", "refused"));
    Stream.of(
            DESCRIPTIVE, ExpectedMoments.CHECKED, ExpectedRecords.CHECKED, ExpectedBackups.CHECKED)
        .forEach(known::addAll);
    assertThat(expected.keys()).isEqualTo(known);
    known.forEach(key -> checkInner(key, expected.value(key)));
    checkMoments(expected);
  }

  private static void checkInner(String path, BsonValue value) {
    if (value.isArray()) {
      value.asArray().forEach(each -> checkInner(path, each));
    } else if (INNER.containsKey(path)) {
      assertThat(value.asDocument().keySet()).as(path).isSubsetOf(INNER.get(path).split(" "));
      value.asDocument().forEach((key, inner) -> checkInner(path + "." + key, inner));
    }
  }

  private static void checkMoments(Expected expected) {
    Set<String> opened = new TreeSet<>(Set.of(ExpectedMoments.KILLED));
    Set<String> answered = new TreeSet<>(Set.of(ExpectedMoments.KILLED + ExpectedMoments.LATER));
    for (BsonDocument restore : expected.list("restores")) {
      String moment = Expected.text(restore, "moment");
      opened.add(moment);
      if (Expected.plain(restore).getBoolean("laterWrites", false)) {
        answered.add(moment + ExpectedMoments.LATER);
      }
    }
    assertThat(expected.document("moments").keySet()).isEqualTo(opened);
    answered.addAll(opened);
    List.copyOf(answered).forEach(moment -> answered.add(moment + ExpectedMoments.SCRIPTS));
    for (BsonDocument query : expected.list("queries")) {
      Set<String> answers = query.getDocument("answers").keySet();
      assertThat(answers).as(Expected.text(query, "name")).isSubsetOf(answered);
      assertThat(query.getDocument("keysAtMost", new BsonDocument()).keySet()).isSubsetOf(answers);
    }
  }
}
