// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.replica.auth.account.Account;
import io.tapdb.replica.auth.account.UserDirectory;
import io.tapdb.replica.auth.scram.Scram;
import io.tapdb.replica.identity.Action;
import io.tapdb.replica.identity.Identity;
import io.tapdb.replica.identity.QualifiedName;
import io.tapdb.replica.level.FeatureLevel;
import io.tapdb.replica.port.Connection;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** Every member knows the users of its data, however those came about. */
class UsersInSetTest {
  private static final String ALL = ", writeConcern: {w: 3}}";

  private static TestSet set(String lastMember) {
    TestSet set =
        TestSet.of(3, Map.of("scramSHA256IterationCount", "5000"))
            .atLevelZero()
            .initiate(lastMember);
    set.advance(3000);
    return set;
  }

  private static String create(String user) {
    return "{createUser: '" + user + "', pwd: 'pw', mechanisms: ['SCRAM-SHA-256'], roles: ['r']";
  }

  private static void createApp(TestSet set, String concern) {
    set.primary().ok("shop", "{createRole: 'r', privileges: [], roles: ['read']}");
    set.primary().ok("shop", create("app") + concern);
  }

  private static UserDirectory directory(TestMember member) {
    return member.node().access().directory().current();
  }

  private static Identity identity(TestMember member, String user) {
    Account account = directory(member).account(new QualifiedName(user, "shop"));
    return account == null ? Identity.NOBODY : account.identity();
  }

  private static boolean reads(TestMember member, Connection connection) {
    return member.node().access().identity(connection).allowsOnDatabase(Action.FIND, "shop");
  }

  private static Connection loggedIn(TestMember member, String user) {
    Connection connection = new Connection(9, "127.0.0.1:9");
    connection.identity(identity(member, user));
    return connection;
  }

  private static String madeUp(TestMember member) {
    return directory(member)
        .credential(new QualifiedName("none", "shop"), Scram.SHA_256, 1)
        .toDoc()
        .toString();
  }

  @Test
  void aChangeCountsOnEveryMemberWithinASecondAlsoOnAnOlderOne() {
    try (TestSet set = set("priority: 0")) {
      set.member(2).restartKnowing(FeatureLevel.TRANSACTIONS);
      set.advance(5000);
      createApp(set, ALL);
      set.advance(1000);
      List<Connection> open = set.members().stream().map(each -> loggedIn(each, "app")).toList();
      for (int i = 0; i < 3; i++) {
        assertThat(reads(set.member(i), open.get(i))).isTrue();
        assertThat(madeUp(set.member(i))).isEqualTo(madeUp(set.primary()));
      }
      set.primary().ok("shop", "{dropRole: 'r'}");
      set.advance(1000);
      for (int i = 0; i < 3; i++) {
        assertThat(reads(set.member(i), open.get(i))).isFalse();
        assertThat(identity(set.member(i), "app").roles()).isEmpty();
      }
    }
  }

  @Test
  void aRollbackTakesChangesBackAndAnInitialSyncBringsUsers() {
    try (TestSet set = set("")) {
      createApp(set, ALL);
      set.primary().ok("other", "{dropAllRolesFromDatabase: 1}");
      TestMember former = set.primary();
      Connection app = loggedIn(former, "app");
      set.isolate(former, true);
      former.ok("shop", create("lost") + ", writeConcern: {w: 1}}");
      former.ok("shop", "{dropRole: 'r', writeConcern: {w: 1}}");
      Connection lost = loggedIn(former, "lost");
      assertThat(lost.identity().isLoggedIn()).isTrue();
      assertThat(reads(former, app)).isFalse();
      Pending waits = former.begin("shop", "{updateUser: 'app', customData: {}}");
      set.advance(1000);
      assertThat(waits.isDone()).as("the default is majority").isFalse();

      set.until(() -> !former.isWritable() && set.writable().isPresent(), 60_000);
      set.primary().ok("shop", create("kept") + "}");
      set.isolate(former, false);
      set.until(() -> identity(former, "kept").isLoggedIn(), 60_000);
      assertThat(reads(former, app)).isTrue();
      assertThat(former.node().access().identity(lost).isLoggedIn()).isFalse();

      former.wipe();
      former.restart();
      set.until(() -> identity(former, "kept").allowsOnDatabase(Action.FIND, "shop"), 60_000);
      assertThat(madeUp(former)).isEqualTo(madeUp(set.primary()));
    }
  }

  @Test
  void theLocalhostExceptionClosesOnAllMembersAndIsNeverOpenOnAnArbiter() {
    try (TestSet set = set("arbiterOnly: true")) {
      Connection local = new Connection(9, "127.0.0.1:9");
      Predicate<TestMember> isOpen = each -> each.node().access().isLocalhostExceptionOpen(local);
      assertThat(set.members().stream().map(isOpen::test)).containsExactly(true, true, false);
      createApp(set, "}");
      set.advance(1000);
      assertThat(set.members()).noneMatch(isOpen);
    }
  }
}
