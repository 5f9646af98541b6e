// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.definitions;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChangesTest {
  private static CollectionFile definition(String fields) {
    return CollectionFile.parse(Json.parse("{ns: 'd.c', " + fields + "}"));
  }

  private static String shown(List<Change> changes) {
    return changes.stream()
        .map(each -> each.commands().isEmpty() ? each.kind().name() : each.commands().toString())
        .collect(Collectors.joining())
        .replace("\"", "");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          options: {size: NumberLong(256)}        | options: {size: 256}      | false | ""
          options: {size: 256}                    | options: {size: 512}      | false | [{collMod: c, cappedSize: 512}]
          options: {expireAfterSeconds: 5}        | options: {}               | false | [{collMod: c, expireAfterSeconds: off}]
          options: {validationLevel: 'strict'}    | options: {}               | false | ""
          options: {timeseries: {timeField: 't', granularity: 'seconds', bucketMaxSpanSeconds: 3600}} | options: {timeseries: {timeField: 't'}} | false | ""
          options: {timeseries: {timeField: 't'}} | options: {timeseries: {timeField: 'u'}} | true | IMPOSSIBLE
          options: {timeseries: {timeField: 't'}} | options: {timeseries: {timeField: 't', granularity: 'minutes'}} | false | [{collMod: c, timeseries: {granularity: minutes}}]
          options: {allowDelete: false}           | options: {}               | true  | IMPOSSIBLE
          options: {collation: {locale: 'fr', strength: 3}} | options: {collation: {locale: 'fr'}} | false | ""
          options: {}                             | options: {viewOn: 'x'}    | true  | IMPOSSIBLE
          options: {viewOn: 'x', pipeline: []}    | options: {viewOn: 'y', pipeline: []} | false | [{collMod: c, viewOn: y, pipeline: []}]
          options: {viewOn: 'x', pipeline: []}    | options: {viewOn: 'x', pipeline: [{$limit: 1}]} | false | [{collMod: c, pipeline: [{$limit: 1}], viewOn: x}]
          indexes: [{name: 'i'}]                  | indexes: []               | false | LEFT
          indexes: [{name: 'i'}]                  | indexes: []               | true  | [{dropIndexes: c, index: i}]
          indexes: [{name: 'i', hidden: true}]    | indexes: [{name: 'i'}]    | false | [{collMod: c, index: {name: i, hidden: false}}]
          indexes: [{name: 'i', '2dsphereIndexVersion': 3}] | indexes: [{name: 'i', '2dsphereIndexVersion': 4}] | false | IMPOSSIBLE
          indexes: [{name: 'i', unique: true}]    | indexes: [{name: 'i'}]    | false | IMPOSSIBLE
          indexes: [{name: 'i', background: true, hidden: true}] | indexes: [{name: 'i', sparse: false}] | true | [{collMod: c, index: {name: i, hidden: false}}]
          """)
  void collection(String present, String wanted, boolean drops, String changes) {
    assertThat(shown(CollectionChanges.of(definition(wanted), definition(present), drops)))
        .isEqualTo(changes);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          {name: 'i', key: {a: 1}}      | {name: 'j', key: {b: 1}}               | +j -i
          {name: 'i', key: {a: 1}}      | {name: 'j', key: {a: 1}}               | +j_standIn -i +j -j_standIn
          {name: 'i', key: {a: 1}}      | {name: 'i', key: {a: 1}, unique: true} | +i_standIn -i +i -i_standIn
          {name: 'i', key: {a: 1}}, {name: 'i_standIn', key: {b: 1, _standIn: 1}} | {name: 'i', key: {b: 1}} | +i_standIn -i +i -i_standIn
          {name: 'i', key: {a: 'text'}} | {name: 'j', key: {b: 'text'}}          | -i +j
          {name: 'i', key: {a: 1}}      | {name: 'i', key: {a: 1}, uniqe: true}  | ""
          """)
  void indexIsDroppedAfterAnotherHasTakenItsPlace(String present, String wanted, String steps) {
    List<Change> changes =
        CollectionChanges.of(
            definition("indexes: [" + wanted + "]"),
            definition("indexes: [" + present + "]"),
            true);

    assertThat(
            changes.stream()
                .flatMap(change -> change.commands().stream())
                .map(ChangesTest::step)
                .collect(Collectors.joining(" ")))
        .isEqualTo(steps);
    assertThat(shown(changes).equals("IMPOSSIBLE")).isEqualTo(steps.isEmpty());
  }

  private static String step(Doc command) {
    return command.has("dropIndexes")
        ? "-" + command.get("index").string()
        : "+" + Endpoint.documents(command.get("indexes")).getFirst().get("name").string();
  }

  @Test
  void configurationChangesOnlyMembersThatTheSetHas() {
    Doc present =
        Json.parse(
            "{_id: 'b', members: [{_id: 4, host: 'h:1', priority: 1}],"
                + " settings: {heartbeatTimeoutSecs: 9, replicas: 1}}");
    Doc wanted =
        Json.parse(
            "{_id: 'a', members: [{_id: 0, host: 'h:1', priority: 2}, {host: 'h:2'}],"
                + " settings: {replicas: 2}}");

    assertThat(shown(SettingChanges.ofSet(wanted, present)))
        .isEqualTo(
            "LEFT[{replSetReconfig: {_id: b, members: [{_id: 4, host: h:1, priority: 2}],"
                + " settings: {heartbeatTimeoutSecs: 9, replicas: 2}}}]");
  }

  @Test
  void everyNameHasItsOwnFileInTheDirectory(@TempDir Path dir) {
    DefinitionFiles files = new DefinitionFiles(dir);

    assertThat(Stream.of("a/../../b", "a_.._.._b", "订单", "退货", "x".repeat(250)))
        .map(name -> files.fileOf(new Namespace("d", name)))
        .doesNotHaveDuplicates()
        .allMatch(file -> file.getParent().endsWith("collections"))
        .allMatch(file -> file.getFileName().toString().length() < 250);
  }
}
