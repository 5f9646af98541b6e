// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.QueryFixture;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.MergedObject;
import io.tapdb.document.filter.Filters;
import io.tapdb.document.filter.Intervals;
import io.tapdb.document.filter.PathFilter;
import io.tapdb.document.projection.Projection;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Requests that name a huge number of things. Each takes a moment; with quadratic cost it would
 * take minutes or hours.
 */
@Tag("full")
class ManyFieldsTest {
  private static final int MANY = 300_000;

  private static Doc fields(int factor) {
    DocWriter document = new DocWriter(16 * MANY);
    for (int i = 0; i < MANY; i++) {
      document.put("f" + i, factor == 0 ? 1 : i * factor);
    }
    return document.build();
  }

  @Test
  void aFilterHasManyEqualities() {
    Doc filter = fields(1);
    assertThat(Filters.equalities(Filters.parse(filter, QueryFixture.context()))).hasSize(MANY);
  }

  @Test
  void aProjectionNamesManyFields() {
    Doc document = fields(1);
    Projection all = Projection.find(fields(0), null, QueryFixture.context());
    assertThat(all.apply(document).sameBytes(document)).isTrue();
    assertThat(all.dependencies().paths()).hasSize(MANY + 1);
    DocWriter computed = new DocWriter(16 * MANY);
    for (int i = 0; i < MANY; i++) {
      computed.put("g" + i, "$f1");
    }
    Projection added = Projection.addFields(computed.build(), QueryFixture.context());
    assertThat(added.apply(Json.parse("{f1: 7}")).size()).isEqualTo(MANY + 1);
  }

  @Test
  void manyObjectsAreMerged() {
    MergedObject merged = new MergedObject(Value::detached);
    for (int i = 0; i < MANY; i++) {
      merged.add(Value.of(new DocWriter(16).put("f" + i, i).build()));
    }
    assertThat(merged.build().sameBytes(fields(1))).isTrue();
  }

  private static Intervals in(int factor) {
    DocWriter values = new DocWriter(16 * MANY).open("a").openArray("$in");
    for (int i = 0; i < MANY; i++) {
      values.add(Value.of(i * factor));
    }
    Doc filter = values.close().close().build();
    return ((PathFilter) Filters.parse(filter, QueryFixture.context())).intervals();
  }

  @Test
  void manyIntervalsMeetManyOthers() {
    Intervals shared = in(2).intersect(in(3));
    assertThat(shared.list()).hasSize(MANY / 3);
    for (int i = 0; i < MANY; i++) {
      assertThat(shared.contains(Value.of(i))).isEqualTo(i % 6 == 0);
    }
  }

  @Test
  void elementsAreReadByPositionInALoop() {
    DocWriter document = new DocWriter(32 * MANY);
    for (String name : new String[] {"a", "b"}) {
      document.openArray(name);
      for (int i = 0; i < MANY; i++) {
        document.add(Value.of(i % 10));
      }
      document.close();
    }
    String sum =
        "{r: {$sum: {$map: {input: {$range: [1, "
            + MANY
            + "]}, in: {$subtract: ["
            + "{$arrayElemAt: ['$a', '$$this']}, {$arrayElemAt: ['$b', {$subtract: ['$$this', "
            + MANY
            + "]}]}]}}}}}";
    Projection projection = Projection.stage(Json.parse(sum), QueryFixture.context());
    assertThat(projection.apply(document.build()).get("r").int32()).isZero();
  }
}
