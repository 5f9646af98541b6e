// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.server.RawClient;
import io.tapdb.server.RunningServer;
import io.tapdb.testkit.Eventually;
import java.util.List;

/** What the tests of the tools ask of running nodes. */
final class Nodes {
  private Nodes() {}

  static String host(RunningServer node) {
    return "127.0.0.1:" + node.port();
  }

  static String uri(RunningServer node) {
    return "tapdb://" + host(node);
  }

  /** Runs a command that must succeed. */
  static Doc ok(RawClient client, String database, String json) {
    Doc reply = client.run(database, Json.parse(json));
    assertThat(reply.toString()).doesNotContain("errmsg");
    return reply;
  }

  /** The hashes of the collections in the database test. */
  static String hashes(RawClient client) {
    return client.ok("{dbHash: 1}").get("collections").toString();
  }

  /** The values of {@code _id} that match a filter, in order. */
  static List<Integer> ids(RawClient client, String collection, String filter) {
    String find = "{find: '" + collection + "', filter: " + filter + ", sort: {_id: 1}}";
    return RawClient.batch(client.ok(find)).stream().map(each -> each.get("_id").int32()).toList();
  }

  /** Repeats assertions until they hold. */
  static void eventually(Runnable assertions) {
    Eventually.passes(assertions::run);
  }
}
