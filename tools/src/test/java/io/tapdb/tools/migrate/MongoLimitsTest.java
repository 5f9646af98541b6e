// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Json;
import io.tapdb.tools.definitions.CollectionDefinition;
import io.tapdb.tools.migrate.side.Server;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Goal: the limits of an old MongoDB are named before the switch. */
class MongoLimitsTest {
  private static List<String> warnings(int major, String options) {
    CollectionDefinition definition =
        new CollectionDefinition(Namespace.parse("a.b"), Json.parse(options));
    return MongoLimits.ofWayBack(new Server(false, false, major, 0, 1), List.of(definition));
  }

  @Test
  void theWarningsDependOnTheVersion() {
    assertThat(warnings(8, "{timeseries: {}}")).isEmpty();
    assertThat(warnings(7, "{timeseries: {}}"))
        .singleElement()
        .asString()
        .contains("later version");
    assertThat(warnings(6, "{timeseries: {}}").getFirst())
        .contains("a.b", "rewrites their buckets");
    assertThat(warnings(8, "{timeseries: {}, validator: {}}").getFirst())
        .contains("will not follow");
  }
}
