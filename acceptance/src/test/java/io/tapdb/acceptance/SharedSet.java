// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCommandException;
import io.tapdb.harness.node.NodeUnderTest;
import io.tapdb.harness.set.SetShape;
import io.tapdb.harness.set.TestCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.bson.Document;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.StoreScope;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Lends one set of three processes to all test classes that have this extension, as a parameter of
 * type {@link TestCluster}: young JVMs spend half of their CPU time compiling. Each class gets it
 * healthy, with default settings and without databases. A class may kill and freeze members; one
 * that damages their disks or changes the membership needs a set of its own.
 */
public final class SharedSet implements BeforeAllCallback, AfterAllCallback, ParameterResolver {
  private static final SetShape SHAPE =
      SetShape.of(3)
          .withHeap(1024)
          .withParameter("enableTestCommands", 1)
          .withParameter("rehearsalSecs", 0);
  private static final Set<String> OF_THE_SET = Set.of("admin", "config", "local");

  /** The set and its files, which JUnit closes after the last test. */
  private record Running(TestCluster set, Path directory) implements AutoCloseable {
    static Running start() {
      try {
        Path directory = Files.createTempDirectory("shared-set");
        return new Running(TestCluster.start(directory, SHAPE), directory);
      } catch (IOException failed) {
        throw new UncheckedIOException(failed);
      }
    }

    @Override
    public void close() throws IOException {
      set.close();
      NodeUnderTest.delete(directory);
    }
  }

  /** Lets members replace a silent primary after two seconds, until the end of the class. */
  public static void electQuickly(TestCluster set) {
    configure(set, 2000, 500);
  }

  private static TestCluster set(ExtensionContext context) {
    return context
        .getStore(StoreScope.LAUNCHER_SESSION, ExtensionContext.Namespace.GLOBAL)
        .computeIfAbsent(Running.class, key -> Running.start(), Running.class)
        .set();
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == TestCluster.class;
  }

  @Override
  public TestCluster resolveParameter(ParameterContext parameter, ExtensionContext context) {
    return set(context);
  }

  @Override
  public void beforeAll(ExtensionContext context) throws IOException {
    TestCluster set = set(context);
    for (int member = 0; member < set.size(); member++) {
      if (set.isAlive(member)) {
        set.freeze(member, false);
        set.admin(member, Document.parse("{configureFailPoint: 'dropConnections', mode: 'off'}"));
      } else {
        set.startMember(member);
      }
    }
    set.awaitHealthy();
    configure(set, 10_000, 2000);
    allowElections(set);
    dropDatabases(set);
    set.awaitEqual();
  }

  /** Damage is reported for the class that has caused it. */
  @Override
  public void afterAll(ExtensionContext context) {
    set(context).validate();
  }

  private static void configure(TestCluster set, int electionMillis, int heartbeatMillis) {
    TestCluster.await(
        "the settings of the set",
        () -> {
          int primary = set.awaitPrimary();
          Document config =
              set.admin(primary, new Document("replSetGetConfig", 1)).get("config", Document.class);
          Document settings = config.get("settings", Document.class);
          if (settings.get("electionTimeoutMillis", Number.class).intValue() == electionMillis) {
            return true;
          }
          settings.append("electionTimeoutMillis", electionMillis);
          settings.append("heartbeatIntervalMillis", heartbeatMillis);
          config.append("version", config.getInteger("version") + 1).remove("term");
          return succeeds(set, primary, new Document("replSetReconfig", config));
        });
  }

  /** A member that has stepped down stays out of elections for as long as it was told. */
  private static void allowElections(TestCluster set) {
    for (int i = 0; i < set.size(); i++) {
      int member = i;
      TestCluster.await(
          "member " + member + " to be electable",
          () -> set.primary() == member || succeeds(set, member, new Document("replSetFreeze", 0)));
    }
  }

  /** Returns false if the member refuses, as it does during a change of the primary. */
  private static boolean succeeds(TestCluster set, int member, Document command) {
    try {
      set.admin(member, command);
      return true;
    } catch (TapCommandException notNow) {
      return false;
    }
  }

  private static void dropDatabases(TestCluster set) {
    try (TapClient client = set.connect("&w=majority")) {
      for (String name : client.listDatabaseNames()) {
        if (!OF_THE_SET.contains(name)) {
          client.database(name).drop();
        }
      }
    }
  }
}
