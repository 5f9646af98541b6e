// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static io.tapdb.sim.scenario.Comparing.C;
import static io.tapdb.sim.scenario.Comparing.compare;
import static io.tapdb.sim.scenario.Comparing.filled;
import static io.tapdb.sim.scenario.Comparing.findings;
import static io.tapdb.sim.scenario.Comparing.flush;
import static io.tapdb.sim.scenario.Comparing.health;
import static io.tapdb.sim.scenario.Comparing.insert;
import static io.tapdb.sim.scenario.Comparing.makeOdd;
import static io.tapdb.sim.scenario.Comparing.plant;
import static io.tapdb.sim.scenario.Comparing.recopy;
import static io.tapdb.sim.scenario.Comparing.secondary;
import static io.tapdb.sim.scenario.Pending.at;
import static io.tapdb.sim.scenario.Pending.show;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.Engine;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.store.Tables;
import io.tapdb.sim.member.OneEntry;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Goal: a difference is named until it is gone. Method: the stable store of one member is changed
 * behind its oplog.
 */
class ComparedOddMemberTest {
  /** Each as its index, its _id and who lacks it. */
  private static List<String> differences(Doc finding) {
    return finding.get("differences").doc().documents().stream()
        .map(
            each ->
                (each.has("index") ? each.get("index").string() : each.get("ns").string())
                    + " "
                    + each.get("_id")
                    + " "
                    + each.get("missingOn").doc().values(Value::string))
        .toList();
  }

  @Test
  void aChangedDocumentIsNamedOnAllMembersUntilTheOddOneIsFoundEqual() throws IOException {
    try (TestSet set = filled(3, "")) {
      TestMember odd = secondary(set);
      makeOdd(set, odd);
      assertThat(compare(set).get("healthy").bool()).isFalse();
      assertThat(set.primary().events())
          .anyMatch(each -> each.id() == 7310920 && show(each.attributes(), "_id").equals("57"));
      set.members().forEach(TestMember::kill);
      set.members().forEach(TestMember::restart);
      set.advance(20_000);
      for (TestMember each : set.members()) {
        assertThat(findings(health(each))).hasSize(1);
        Doc finding = findings(health(each)).getFirst();
        assertThat(differences(finding)).containsExactly("test.c 57 []");
        assertThat(finding.get("text").string())
            .startsWith(odd + " differs from ")
            .contains("the document with _id 57 in test.c");
        assertThat(finding.get("command").string()).contains("{resync: 1}", odd.toString());
      }
      assertThat(odd.documents("test", "c").get(57)).contains("valud");

      odd.kill();
      set.advance(20_000);
      assertThat(findings(compare(set))).hasSize(1);
      odd.restart();
      set.advance(5000);
      recopy(set, odd, "{resync: 1}");
      assertThat(compare(set).get("healthy").bool()).isTrue();
      assertThat(findings(health(odd))).isEmpty();
    }
  }

  @Test
  void aMissingDocumentAndMissingKeysAreNamed() throws IOException {
    try (TestSet set = filled(3, "")) {
      TestMember odd = secondary(set);
      plant(set, odd, CollectionEntry::recordTable, 99, value -> null);
      plant(set, odd, each -> each.idIndex().table(), 0, value -> null);
      plant(set, odd, each -> each.index("k").table(), 2, value -> null);
      String lacking = " [" + odd + "]";
      assertThat(differences(findings(compare(set)).getFirst()))
          .containsExactly("test.c 99" + lacking, "_id_ 0" + lacking, "k 10" + lacking);
      set.ok("test", "{drop: 'c'}");
      assertThat(findings(compare(set))).isEmpty();
    }
  }

  @Test
  void aSurplusDocumentBeyondTheLastOfThePrimaryIsNamed() throws IOException {
    try (TestSet set = filled(3, "")) {
      TestMember odd = secondary(set);
      flush(set, odd);
      Engine engine = odd.node().data().engine();
      int table = engine.listings().catalog(C).find(C).recordTable();
      byte[] surplus = Json.parse("{_id: 'surplus'}").toByteArray();
      engine
          .stableStore()
          .flush(new OneEntry(table, Tables.recordKey(500), surplus), engine.flushed());
      odd.kill();
      odd.restart();
      set.advance(5000);
      Doc finding = findings(compare(set)).getFirst();
      assertThat(finding.get("host").string()).isEqualTo(odd.toString());
      assertThat(differences(finding))
          .singleElement()
          .asString()
          .startsWith("test.c \"surplus\" [");
      recopy(set, odd, "{resync: 1}");
      assertThat(findings(compare(set))).isEmpty();
    }
  }

  @Test
  void thePrimaryCanBeTheOddOneEvenIfItLacksMoreThanARange() throws IOException {
    try (TestSet set = filled(3, "")) {
      TestMember odd = secondary(set);
      flush(set, odd);
      Engine engine = odd.node().data().engine();
      engine
          .stableStore()
          .dropTables(List.of(engine.listings().catalog(C).find(C).index("k").table()));
      odd.kill();
      odd.restart();
      set.advance(5000);
      odd.ok("admin", "{replSetStepUp: 1}");
      set.advance(5000);
      assertThat(set.primary()).isSameAs(odd);
      Doc health = compare(set);
      assertThat(at(findings(health).getFirst(), "host").string()).isEqualTo(odd.toString());
      assertThat(differences(findings(health).getFirst()))
          .hasSize(10)
          .contains("k 0 [" + odd + "]");
      assertThat(show(health, "warnings")).contains("after 10 differences");
      recopy(set, odd, "{resync: 1}");
      assertThat(findings(compare(set))).isEmpty();
    }
  }

  @Test
  void ofTwoMembersNeitherIsCalledOdd() throws IOException {
    try (TestSet set = filled(3, "arbiterOnly: true")) {
      makeOdd(set, secondary(set));
      Doc finding = findings(compare(set)).getFirst();
      assertThat(finding.has("host")).isFalse();
      assertThat(finding.get("text").string()).contains("_id 57 in test.c", "No majority");
    }
  }

  @Test
  void aMeasurementIsNamedByItsId() {
    try (TestSet set = filled(3, "")) {
      set.ok("test", "{create: 's', timeseries: {timeField: 't'}}");
      insert(set, "s", 5, 1, "{_id: 'm#', t: {$date: {$numberLong: '#'}}}");
      flush(set, set.primary());
      secondary(set).ok("admin", "{configureFailPoint: 'compareAsEmpty', mode: 'alwaysOn'}");
      assertThat(differences(findings(compare(set)).getFirst()))
          .contains("test.s \"m5\" [" + secondary(set) + "]");
    }
  }

  @Test
  void aMissingCollectionIsNamed() {
    try (TestSet set = filled(3, "")) {
      secondary(set).ok("admin", "{configureFailPoint: 'compareAsEmpty', mode: 'alwaysOn'}");
      assertThat(findings(compare(set)).getFirst().get("text").string())
          .contains("in the collection test.c or its list of indexes");
      secondary(set).ok("admin", "{configureFailPoint: 'compareAsEmpty', mode: 'off'}");
      assertThat(findings(compare(set))).isEmpty();
    }
  }
}
