// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.define;

import static io.tapdb.document.QueryFixture.failsWith;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.Namespace;
import io.tapdb.document.Operation;
import io.tapdb.engine.TestEngine;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Goal: the scan that makes an index unique is never repeated where it would hold up writes. */
class UniqueScanTest {
  private static final String UNIQUE = "{index: {name: 'n_1', unique: true}}";
  private static final int KEYS = 10_240;

  private final TestEngine engine = new TestEngine();
  private int checksAfterScan;

  @BeforeEach
  void prepareIndex() {
    engine.createIndex("{key: {n: 1}}");
    engine.insert("{n: " + IntStream.range(0, KEYS).boxed().toList() + "}");
    prepare(true);
  }

  private void prepare(boolean on) {
    engine.modify("{index: {name: 'n_1', prepareUnique: " + on + "}}", Operation.UNSTOPPABLE);
  }

  /** A request that others overtake between its scan and its commit. */
  private Operation overtakenBy(Runnable others) {
    return new Operation() {
      private boolean scanned;

      @Override
      public void checkForInterrupt() {
        checksAfterScan += scanned ? 1 : 0;
      }

      @Override
      public void planned() {
        if (!scanned) {
          scanned = true;
          others.run();
        }
      }
    };
  }

  @Test
  void itOutlastsTheCreationOfAnotherCollection() {
    Namespace other = new Namespace("other", "c");
    Operation request = overtakenBy(() -> engine.insertInto(other, "{}"));
    assertThat(engine.modify(UNIQUE, request).get("unique_new").bool()).isTrue();
    assertThat(checksAfterScan).as("a scan checks every 1,024 keys").isLessThan(KEYS / 1024);
  }

  @Test
  void itIsVoidOnceItsCollectionHasBeenRedefined() {
    Operation request =
        overtakenBy(
            () -> {
              prepare(false);
              engine.insert("{n: 7}");
              prepare(true);
            });
    failsWith(117, "overtaken", () -> engine.modify(UNIQUE, request));
    failsWith(359, "again", () -> engine.modify(UNIQUE, Operation.UNSTOPPABLE));
  }

  @Test
  void aSecondaryNeedsNoScanAndRefusesDuplicatesOnceItIsElected() {
    engine.modify(UNIQUE, Operation.UNSTOPPABLE);
    TestEngine secondary = new TestEngine();
    secondary.follow();
    secondary.applyAll(engine.log);
    secondary.lead(2);
    assertThat(secondary.insert("{n: 7}").errors().getFirst().error().code().code())
        .isEqualTo(11000);
  }
}
