// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.replica.sync.InitialSyncFailedException;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.junit.jupiter.api.Test;

class FaultKindTest {
  @Test
  void whatToDoDependsOnTheCause() {
    IOException broken = new IOException("Input/output error");
    assertThat(FaultKind.of(broken)).isEqualTo(FaultKind.DISK);
    assertThat(FaultKind.of(new IllegalStateException("flush", new UncheckedIOException(broken))))
        .isEqualTo(FaultKind.DISK);
    assertThat(FaultKind.of(new IllegalStateException("the entry does not fit the catalog")))
        .isEqualTo(FaultKind.INVARIANT);
    assertThat(FaultKind.of(new AssertionError(new OutOfMemoryError("direct buffer memory"))))
        .isEqualTo(FaultKind.MEMORY);
  }

  @Test
  void aMemberWhoseSourceIsDamagedIsNotToldToCheckItsDisk() {
    FaultKind kind = FaultKind.of(new InitialSyncFailedException("a:1 cannot be copied"));
    assertThat(kind.message()).contains("another member").doesNotContain("disk");
  }

  @Test
  void aCauseThatLeadsBackToItselfHasAKindToo() {
    IllegalStateException first = new IllegalStateException("first");
    first.initCause(new IllegalStateException("second", first));
    assertThat(FaultKind.of(first)).isEqualTo(FaultKind.INVARIANT);
  }

  /** Only faults that a restart certainly cures may be described as such. */
  @Test
  void noKindPromisesThatARestartHelps() {
    for (FaultKind kind : FaultKind.values()) {
      assertThat(kind.message())
          .startsWith("The node stops because it cannot go on safely; ")
          .contains("again")
          .doesNotContain("will recover");
    }
  }
}
