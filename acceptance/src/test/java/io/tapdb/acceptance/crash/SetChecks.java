// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.crash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.tapdb.driver.TapClient;
import io.tapdb.driver.TapCollection;
import io.tapdb.driver.TapCommandException;
import io.tapdb.driver.TapReadPreference;
import io.tapdb.harness.set.SteadyWriter;
import io.tapdb.harness.set.TestCluster;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.bson.Document;

/** Waits and checks for tests of a set of processes. */
final class SetChecks {
  private static final int ENOUGH_WRITES = 20;

  private SetChecks() {}

  /** Waits until all members are up and there is a primary. */
  static void settle(TestCluster set) {
    set.awaitHealthy();
    TestCluster.await("a primary", () -> set.primary() >= 0);
  }

  /** Waits until further writes are acknowledged. */
  static void awaitMore(SteadyWriter writer) {
    int before = writer.count();
    TestCluster.await("writes to go on", () -> writer.count() > before + ENOUGH_WRITES);
  }

  static void awaitState(TestCluster set, int member, String state) {
    TestCluster.await(
        "member " + member + " to be " + state, () -> set.state(member).equals(state));
  }

  /** Waits until those members have the same data. */
  static void awaitEqual(TestCluster set, List<Integer> members) {
    TestCluster.await(
        "equal data",
        () -> {
          Set<String> hashes = new HashSet<>();
          try {
            members.forEach(member -> hashes.add(set.hash(member, "test")));
          } catch (TapCommandException notNow) {
            // the member may be in the middle of a rollback
            return false;
          }
          return hashes.size() == 1;
        });
  }

  /** Ends the writes, and checks that none is lost and that those members are equal. */
  static void conclude(
      TestCluster set, TapClient client, SteadyWriter writer, List<Integer> members) {
    writer.stop();
    assertThat(writer.count()).isGreaterThan(ENOUGH_WRITES);
    assertThat(writer.lost(client)).as("acknowledged writes that were lost").isZero();
    awaitEqual(set, members);
  }

  /** A collection as one member has it, whatever its state. */
  static TapCollection<Document> on(TestCluster set, int member, String collection) {
    return set.direct(member)
        .database("test")
        .collection(collection)
        .withReadPreference(TapReadPreference.SECONDARY_PREFERRED);
  }

  /** The error code of an operation that the server must refuse. */
  static int refusal(ThrowingCallable what) {
    TapCommandException refused = catchThrowableOfType(TapCommandException.class, what);
    assertThat(refused).as("is refused").isNotNull();
    return refused.code();
  }

  /** Whether a member has logged a line with this text. */
  static boolean hasLogged(TestCluster set, int member, String words) {
    return set.admin(member, new Document("getLog", "global")).getList("log", String.class).stream()
        .anyMatch(line -> line.contains(words));
  }
}
