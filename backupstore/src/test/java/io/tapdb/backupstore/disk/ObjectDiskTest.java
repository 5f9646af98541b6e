// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backupstore.disk;

import static io.tapdb.backupstore.objects.ObjectStoreContract.bytes;
import static io.tapdb.backupstore.objects.ObjectStoreContract.get;
import static io.tapdb.backupstore.objects.ObjectStoreContract.names;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.backup.client.BackupDisk;
import io.tapdb.backup.source.StoredFile;
import io.tapdb.backupstore.objects.Background;
import io.tapdb.backupstore.objects.HeapStore;
import io.tapdb.engine.store.DamagedFileException;
import io.tapdb.testkit.Eventually;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Files on their way to and from a store. */
class ObjectDiskTest {
  private final Machines machines = new Machines();
  private final HeapStore store = machines.store;
  private final Lease lease = machines.lease();
  private final ObjectDisk disk =
      new ObjectDisk(
          store, lease, () -> lease, false, new StoreSurvey(store, false, warning -> {}), null);

  private StoredFile send(String name, byte[] content) throws IOException {
    StoredFile file = new StoredFile(StoredFile.BASE, name, content.length, "0".repeat(16));
    try (BackupDisk.Draft draft = disk.draft()) {
      draft.write(content, 0, content.length / 2);
      draft.write(content, content.length / 2, content.length - content.length / 2);
      draft.finish(file);
    }
    return file;
  }

  private byte[] read(StoredFile file) throws IOException {
    try (InputStream in = disk.read(file.path())) {
      return in == null ? null : in.readAllBytes();
    }
  }

  @Test
  void filesOfAnySizeComeBackInTheOrderOfReading() throws IOException {
    List<StoredFile> files = new ArrayList<>();
    for (int i = 20; i >= 0; i--) {
      files.add(
          send("OPTIONS-" + i, bytes(i == 10 ? (int) Scratch.MAX_MEMORY_BYTES + 1 : i * 1000)));
    }
    disk.settle();
    store.delete(files.get(3).path());

    disk.expect(files.reversed());
    disk.expect(files);
    assertThat(read(files.getLast())).isEmpty();
    for (StoredFile file : files) {
      byte[] expected = file.equals(files.get(3)) ? null : bytes((int) file.bytes());
      assertThat(Arrays.equals(read(file), expected)).as(file.name()).isTrue();
    }
  }

  @Test
  void severalFilesAreSentAtOnce() throws IOException {
    AtomicInteger arrived = new AtomicInteger();
    store.beforePut =
        name -> {
          arrived.incrementAndGet();
          Eventually.until(() -> arrived.get() == 4);
        };
    for (int i = 0; i < 4; i++) {
      send("OPTIONS-" + i, bytes(10));
    }
    disk.settle();
    assertThat(names(store, "files")).hasSize(4);
  }

  @Test
  void aFileThatContradictsItsChecksumsIsNotStored() throws IOException {
    for (String name : List.of("000001.sst", "MANIFEST-000002")) {
      StoredFile file = send(name, bytes(1000));
      assertThatThrownBy(() -> Background.await(disk.verify(file, false)))
          .isInstanceOf(DamagedFileException.class)
          .hasMessageContaining(name);
      disk.settle();
      assertThat(names(store, "files")).isEmpty();

      store.replace(file.path(), bytes(1000));
      assertThatThrownBy(() -> Background.await(disk.verify(file, true)))
          .isInstanceOf(DamagedFileException.class);
      assertThat(read(file)).hasSize(1000);
      store.delete(file.path());
    }
  }

  @Test
  void anObjectInTheWayIsReplacedOnlyIfItIsDamaged() throws IOException {
    store.ignoresConditions = false;
    StoredFile file = send("OPTIONS-1", bytes(10));
    disk.settle();
    store.refusesDeletes = true;
    send("OPTIONS-1", bytes(10));
    disk.settle();

    store.refusesDeletes = false;
    store.replace(file.path(), Arrays.copyOf(bytes(10), 11));
    send("OPTIONS-1", bytes(10));
    disk.settle();
    assertThat(get(store, file.path())).isEqualTo(bytes(10));
  }

  @Test
  void aToolThatWasFrozenDeletesNothing() throws IOException {
    assertThat(lease.tryTake()).isTrue();
    store.replace("files/a", bytes(1));
    store.replace("files/b", bytes(1));
    disk.deleteLocked(List.of("files/a"));

    machines.advance(Lease.LAPSE_MILLIS);
    assertThatThrownBy(() -> disk.deleteLocked(List.of("files/b"))).hasMessageContaining("lapsed");
    lease.renew();
    assertThatThrownBy(() -> disk.deleteLocked(List.of("files/b"))).hasMessageContaining("lapsed");
    assertThat(names(store, "files")).containsExactly("b");
  }
}
