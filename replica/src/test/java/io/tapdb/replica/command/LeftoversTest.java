// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.Namespace;
import io.tapdb.replica.TestNode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What stays of a request after its end is in no account, so it has to be short. */
class LeftoversTest {
  private static final String LONG = "x".repeat(100_000);

  private final TestNode node = TestNode.with().start();

  @AfterEach
  void close() {
    node.close();
  }

  @Test
  void aConnectionKeepsOnlyShortMetadata() {
    node.ok("admin", "{hello: 1, client: {application: {name: 'shop'}}}");
    assertThat(node.connection().appName()).isEqualTo("shop");

    node.ok("admin", "{hello: 1, client: {application: {name: '" + LONG + "'}}}");
    assertThat(node.connection().clientMetadata().isEmpty()).isTrue();
  }

  @Test
  void theUsageOfAnImpossibleDatabaseIsNotCounted() {
    node.run("test", "{find: 'c'}");
    node.run(LONG, "{find: 'c'}");

    assertThat(node.context().requestHooks().slow().uses().all().keySet())
        .extracting(Namespace::toString)
        .containsExactly("test.c");
  }
}
