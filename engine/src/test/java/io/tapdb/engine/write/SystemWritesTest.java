// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.Namespace;
import java.util.List;
import org.junit.jupiter.api.Test;

class SystemWritesTest {
  private static final Namespace USERS = new Namespace("admin", "system.users");

  private final SystemWrites writes = new SystemWrites();

  @Test
  void ordinaryWritesAreListedAndKeepACollectionSound() {
    writes.foundSound(USERS, 10);
    writes.written(USERS, 1, 11);
    writes.written(USERS, 2, 12);

    assertThat(writes.after(11)).contains(List.of(new SystemWrites.Change(12, USERS, 2)));
    assertThat(writes.isSound(USERS, 12)).isTrue();
  }

  @Test
  void aWriteToRecordZeroHasEverythingReadAndCheckedAgain() {
    writes.foundSound(USERS, 10);
    writes.written(USERS, 0, 11);
    // a check that began before it
    writes.foundSound(USERS, 10);

    assertThat(writes.hasAnyAfter(10)).isTrue();
    assertThat(writes.after(10)).isEmpty();
    assertThat(writes.isSound(USERS, 11)).isFalse();
  }
}
