// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.scale;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.commands.dispatch.Command;
import io.tapdb.commands.scale.Script.Row;
import io.tapdb.replica.auth.access.UserDirectoryCache;
import io.tapdb.testkit.Mutant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Goal: the cost of a request does not grow with anything that it does not touch. Every command
 * runs beside few tenants and beside ten times as many. Its cost is the bytes that it allocates,
 * which the load of the machine does not change. So a loop that allocates nothing goes unseen.
 */
class ManyTenantsTest {
  private static final int FEW = 40;

  /** The first round loads classes, and a map or a buffer may grow in any one of the others. */
  private static final int ROUNDS = 3;

  /** The paths in trees grow with the logarithm. */
  private static final double FACTOR = 1.2;

  /** Less than six bytes for each further tenant. */
  private static final int SLACK_BYTES = 2000;

  private record Growth(Row row, long besideFew, long besideMany) {
    boolean isTooLarge() {
      return besideMany > FACTOR * besideFew + SLACK_BYTES;
    }

    Growth least(Growth other) {
      return new Growth(
          row, Math.min(besideFew, other.besideFew), Math.min(besideMany, other.besideMany));
    }
  }

  /** The least cost of each row. The nodes take turns, so both run equally compiled code. */
  private static List<Growth> measure(List<Row> rows, int count) {
    Map<Row, Growth> least = new LinkedHashMap<>();
    try (Tenants few = new Tenants(count);
        Tenants many = new Tenants(10 * count)) {
      Script small = new Script(few);
      Script large = new Script(many);
      for (int round = 1; round <= ROUNDS; round++) {
        small.beginRound(round);
        large.beginRound(round);
        for (Row row : rows) {
          least.merge(row, new Growth(row, small.bytesOf(row), large.bytesOf(row)), Growth::least);
        }
      }
    }
    return List.copyOf(least.values());
  }

  private static void check(List<Row> rows, int count) {
    assertThat(measure(rows, count))
        .filteredOn(each -> each.isTooLarge() == each.row().lists().isEmpty())
        .as("what grows and is no stated exception, or is one and need not be")
        .isEmpty();
  }

  @Test
  void everyCommandHasARow() {
    try (Tenants none = new Tenants(0)) {
      assertThat(Script.rows().stream().map(Row::command))
          .containsAll(none.node().commands().all().stream().map(Command::name).toList());
    }
  }

  @Test
  @Tag("full")
  void onlyWhatListsTenantsCostsMoreBesideMany() {
    check(Script.rows(), FEW);
  }

  @Test
  @Tag("full")
  void readingAllUsersAfterEachChangeIsFound() {
    Mutant readsAll =
        Mutant.of(
            UserDirectoryCache.class, "before.at(stored, next)", "new UserDirectory(stored, next)");

    assertThatThrownBy(() -> readsAll.run(() -> check(ofOneUser(), 3)))
        .hasMessageContainingAll("what grows", "createUser", "dropUser");
  }

  private static List<Row> ofOneUser() {
    return Script.rows().stream()
        .filter(row -> List.of("createUser", "dropUser").contains(row.command()))
        .toList();
  }
}
