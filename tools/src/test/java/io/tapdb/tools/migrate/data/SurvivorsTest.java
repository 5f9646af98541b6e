// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Goal: rewriting a bucket neither loses nor doubles a measurement, also after interruptions. */
class SurvivorsTest {
  private static List<Tally.Print> kept(
      List<Tally.Print> origin,
      List<Tally.Print> held,
      List<Tally.Print> elsewhere,
      Set<Long> unwanted) {
    Survivors survivors = new Survivors(held, unwanted);
    origin.forEach(survivors::atOrigin);
    elsewhere.forEach(survivors::atTarget);
    held.forEach(survivors::atTarget);
    return held.stream().filter(survivors::keeps).toList();
  }

  @Test
  void theTargetEndsWithWhatTheOriginHas() {
    for (int seed = 0; seed < 500; seed++) {
      Random random = new Random(seed);
      List<Tally.Print> origin = new ArrayList<>();
      List<Tally.Print> held = new ArrayList<>();
      List<Tally.Print> elsewhere = new ArrayList<>();
      Set<Long> unwanted = new HashSet<>();
      for (int id = 1; id <= 20; id++) {
        long content = random.nextInt(8);
        // MongoDB has no _id for the measurements that it had before the move
        Tally.Print stored = new Tally.Print(content, content % 2 * id, 0);
        if (random.nextInt(4) == 0) {
          held.add(stored);
          unwanted.add(content);
        } else {
          origin.add(new Tally.Print(content, id, 0));
          (random.nextBoolean() ? held : elsewhere).add(stored);
        }
      }
      for (int interruptions = random.nextInt(3); interruptions > 0; interruptions--) {
        kept(origin, held, elsewhere, unwanted).stream()
            .filter(any -> random.nextBoolean())
            .forEach((random.nextBoolean() ? held : elsewhere)::add);
      }
      elsewhere.addAll(kept(origin, held, elsewhere, unwanted));
      assertThat(elsewhere)
          .as("seed %d", seed)
          .containsExactlyInAnyOrderElementsOf(
              origin.stream()
                  .map(each -> new Tally.Print(each.content(), each.content() % 2 * each.id(), 0))
                  .toList());
    }
  }

  @Test
  void aMeasurementStaysUntilItsOwnChangeArrives() {
    List<Tally.Print> held = List.of(new Tally.Print(1, 1, 0), new Tally.Print(2, 2, 0));
    assertThat(kept(List.of(), held, List.of(), Set.of(1L))).containsExactly(held.getLast());
  }
}
