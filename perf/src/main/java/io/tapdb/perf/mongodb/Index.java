// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import com.mongodb.client.model.IndexOptions;
import io.tapdb.harness.product.ServerSet;
import io.tapdb.harness.set.TestCluster;
import java.io.IOException;
import java.util.HashSet;
import java.util.stream.IntStream;
import org.bson.BsonDocument;

/** An index that is built on a loaded collection, with its keys as JSON. */
record Index(Table table, String name, String keys, boolean unique) implements Data {
  Index(Table table, String name, String keys) {
    this(table, name, keys, false);
  }

  @Override
  public String collection() {
    return table.collection();
  }

  @Override
  public void create(Side side) throws IOException {
    side.provide(table);
    side.collection(this)
        .createIndex(BsonDocument.parse(keys), new IndexOptions().name(name).unique(unique));
    ServerSet servers = side.servers();
    if (servers.size() > 1) {
      // a secondary may apply later writes while it still builds
      IntStream.range(0, servers.size())
          .forEach(
              member ->
                  TestCluster.await(
                      name + " on " + servers.host(member), () -> isOn(servers, member)));
    }
  }

  private boolean isOn(ServerSet servers, int member) {
    return servers
        .direct(member)
        .getDatabase(Side.DATABASE)
        .getCollection(collection())
        .listIndexes()
        .map(index -> index.getString("name"))
        .into(new HashSet<>())
        .contains(name);
  }

  @Override
  public void drop(Side side) {
    side.collection(this).dropIndex(name);
  }
}
