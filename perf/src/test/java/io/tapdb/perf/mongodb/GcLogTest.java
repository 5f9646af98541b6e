// SPDX-License-Identifier: Apache-2.0
package io.tapdb.perf.mongodb;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class GcLogTest {
  @Test
  void aFullCollectionDoesNotHideWhatWasPromoted() {
    String log =
        """
        [1.0s][info][gc,heap] GC(0) ParOldGen: 1024K(8192K)->4096K(8192K)
        [1.0s][info][gc     ] GC(0) Pause Young (Allocation Failure) 102M->19M(365M) 8.500ms
        [2.0s][info][gc,heap] GC(1) ParOldGen: 4096K(8192K)->1024K(8192K)
        [2.0s][info][gc     ] GC(1) Pause Full (Ergonomics) 120M->22M(365M) 138.000ms
        """;
    assertThat(GcLog.parse(log)).isEqualTo(new GcLog(2, 1, 138, 146.5, 3));
  }
}
