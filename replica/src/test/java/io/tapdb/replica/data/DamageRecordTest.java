// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.engine.store.DamagedDataException;
import io.tapdb.oplog.UnreadableFileException;
import io.tapdb.replica.ManualClock;
import io.tapdb.replica.fitness.HealingState;
import io.tapdb.replica.health.DamageFinding;
import io.tapdb.replica.health.Finding;
import io.tapdb.replica.port.NodeLog;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DamageRecordTest {
  private final List<NodeLog.Event> logged = new ArrayList<>();
  private final DamageRecord record = new DamageRecord(logged::add, new ManualClock());

  private void found(Damage.Kind kind, String file) {
    record.found(kind, file, Damage.Notice.COPY, "a wrong checksum");
  }

  @Test
  void aFileIsToldOnceAlsoToALateListener() {
    List<String> told = new ArrayList<>();
    found(Damage.Kind.STORE, "1.sst");
    record.listen(damage -> told.add(damage.file()));
    found(Damage.Kind.STORE, "1.sst");
    found(Damage.Kind.STORE, "2.sst");
    assertThat(told).containsExactly("1.sst", "2.sst");
    assertThat(logged).hasSize(2);
  }

  @Test
  void aFailedReadIsOnlyASuspicionUnderTheWholeNameOfItsFile() {
    for (String path : List.of("base/flush-0.sst", "local/07.sst", "scratch/versions/09.sst")) {
      record.met(new DamagedDataException("a wrong checksum in /db/" + path), Damage.Notice.READ);
    }
    record.met(
        new UnreadableFileException("0a.log", new IOException("Input/output error")),
        Damage.Notice.READ);

    assertThat(record.all()).isEmpty();
    assertThat(record.suspects())
        .extracting(each -> each.kind().shown() + " " + each.file())
        .containsExactly(
            "store flush-0.sst",
            "localStore 07.sst",
            "store scratch/versions/09.sst",
            "oplog 0a.log");
  }

  @Test
  void dataThatContradictEachOtherNeedNoSecondReading() {
    record.met(new DamagedDataException("table 3 lacks series 5"), Damage.Notice.READ);
    assertThat(record.has(Damage.Kind.STORE)).isTrue();
  }

  @Test
  void manyFilesOfOneKindDoNotHideAnotherKind() {
    for (int i = 0; i < 100; i++) {
      found(Damage.Kind.STORE, i + ".sst");
    }
    found(Damage.Kind.OPLOG, "1.log");
    assertThat(record.all()).hasSize(DamageRecord.MAX_FILES_OF_A_KIND + 1);
  }

  @Test
  void theFindingNamesTheFileUntilItIsForgotten() {
    found(Damage.Kind.STORE, "1.sst");
    Finding finding = DamageFinding.of("a:1", record.all(), HealingState.NONE).orElseThrow();
    assertThat(finding.problem()).isEqualTo("filesDamaged");
    assertThat(finding.text()).contains("1.sst", "a wrong checksum");
    record.forget(damage -> damage.kind() == Damage.Kind.STORE);
    assertThat(DamageFinding.of("a:1", record.all(), HealingState.NONE)).isEmpty();
  }
}
