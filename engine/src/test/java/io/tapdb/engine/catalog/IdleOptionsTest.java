// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Goal: earlier releases find the specifications that they would have written themselves. */
class IdleOptionsTest {
  private static final String BARE =
      "v: 2, key: {a: 1}, name: 'a', unique: true, '2dsphereIndexVersion': 3";
  private static final String WHOLE =
      "v: 1, key: {a: 1}, name: 'a', background: true, sparse: false, default_language: 'none', unique: true, '2dsphereIndexVersion': 4";
  private static final String TEXT =
      "{v: 2, key: {_fts: 'text', _ftsx: 1}, name: 't', sparse: true, default_language: 'none'}";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{op: 'c', o: {createIndexes: 'c', SPEC}}",
        "{op: 'c', o: {startIndexBuild: 'c', indexes: [TEXT, {SPEC}]}}",
        "{op: 'c', o2: {indexes: [{SPEC}, TEXT]}, o: {commitIndexBuild: 'c', names: ['a', 't']}}",
        "{op: 'c', o2: {index: TEXT}, o: {collMod: 'c', index: {SPEC}}}",
        "{spec: {SPEC}, table: 7}"
      })
  void theyStandBesideTheSpecifications(String holder) {
    String template = holder.replace("TEXT", TEXT);
    Doc whole = Json.parse(template.replace("SPEC", WHOLE));
    Doc bare = Json.parse(template.replace("SPEC", BARE));
    Doc stored = IdleOptions.setAside(whole);
    assertThat(stored.without("idleOptions")).hasToString(bare.toString());
    assertThat(IdleOptions.putBack(stored)).hasToString(whole.toString());
    assertThat(IdleOptions.setAside(bare)).isSameAs(bare);
  }
}
