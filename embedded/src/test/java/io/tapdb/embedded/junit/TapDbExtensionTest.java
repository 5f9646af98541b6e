// SPDX-License-Identifier: Apache-2.0
package io.tapdb.embedded.junit;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import com.mongodb.client.MongoDatabase;
import io.tapdb.embedded.EmbeddedTapDb;
import java.time.Instant;
import java.util.List;
import org.bson.Document;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("full")
class TapDbExtensionTest {
  @RegisterExtension static final TapDbExtension TAPDB = new TapDbExtension();

  private TestDatabase prepared;

  @BeforeAll
  static void define(EmbeddedTapDb set) {
    set.command(0, "test", "{createIndexes: 'c', indexes: [{key: {a: 1}, name: 'a'}]}");
    set.command(0, "test", "{create: 'view', viewOn: 'c', pipeline: []}");
    set.command(0, "test", "{create: 'capped', capped: true, size: 4096}");
    set.command(0, "test", "{create: 'series', timeseries: {timeField: 't'}}");
  }

  @BeforeEach
  void prepare(TestDatabase database) {
    prepared = database;
  }

  @RepeatedTest(2)
  void aFailPointEndsWithItsTest(EmbeddedTapDb set) {
    assertThat(set.command(0, "test", "{count: 'c'}")).contains("\"n\": 0");
    set.command(
        0,
        "admin",
        """
        {configureFailPoint: 'failCommand', mode: 'alwaysOn',
         data: {failCommands: ['count', 'delete'], errorCode: 2}}
        """);
  }

  @RepeatedTest(2)
  void aTestSeesNothingOfTheOneBefore(TestDatabase own, EmbeddedTapDb set) {
    assertThat(own).isEqualTo(prepared);
    try (MongoClient client = MongoClients.create(own.uri())) {
      assertThat(client.listDatabaseNames()).noneMatch(name -> name.startsWith("test-"));
      client.getDatabase(own.name()).getCollection("c").insertOne(new Document());
      MongoDatabase fixed = client.getDatabase("test");
      for (String name : List.of("c", "capped", "series")) {
        fixed.getCollection(name).insertOne(new Document("t", Instant.EPOCH));
        assertThat(fixed.getCollection(name).countDocuments()).isOne();
      }
      assertThat(fixed.getCollection("c").listIndexes()).hasSize(2);
    }
    set.killPrimary();
  }
}
