// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backupstore.cipher;

import static io.tapdb.backupstore.objects.ObjectStoreContract.bytes;
import static io.tapdb.backupstore.objects.ObjectStoreContract.get;
import static io.tapdb.backupstore.objects.ObjectStoreContract.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.backupstore.objects.HeapStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a running tool stores can be decrypted, whatever happens to the stored key. */
class KeyGuardTest {
  private final HeapStore store = new HeapStore();
  private final KeyRing ring = new KeyRing(store);
  private final EncryptionKey key = EncryptionKey.random();
  private final List<String> warnings = new ArrayList<>();
  private KeyGuard guard;

  @BeforeEach
  void open() throws IOException {
    ring.create(key);
    guard = new KeyGuard(store, key, warnings::add);
  }

  private String storedKey() throws IOException {
    return ring.stored().getFirst().path();
  }

  private void assertReadableWith(EncryptionKey given) throws IOException {
    put(guard.objects(), "files/a", bytes(10));
    assertThat(get(new KeyGuard(store, given, warnings::add).objects(), "files/a"))
        .isEqualTo(bytes(10));
  }

  @Test
  void aKeyThatIsDeletedOrOverwrittenIsStoredAgain() throws IOException {
    store.delete(storedKey());
    assertThat(guard.refresh()).isFalse();
    store.replace(storedKey(), bytes(88));
    assertThat(guard.refresh()).isFalse();
    assertThat(guard.refresh()).isFalse();

    assertReadableWith(key);
    assertThat(warnings).hasSize(2).allMatch(line -> line.endsWith("stored again"));
  }

  @Test
  void aKeyThatWasWithdrawnDoesNotComeBack() throws IOException {
    EncryptionKey next = EncryptionKey.random();
    assertThat(ring.change(key, next)).isEmpty();
    assertThat(guard.refresh()).isFalse();
    store.delete(storedKey());
    assertThat(guard.refresh()).isFalse();
    assertReadableWith(next);
  }

  @Test
  void theDataKeyOfAToolThatBeganAnewIsTakenIfItCanBeOpened() throws IOException {
    store.delete(storedKey());
    ring.create(key);
    assertThat(guard.refresh()).isTrue();
    assertReadableWith(key);

    store.delete(storedKey());
    ring.create(EncryptionKey.random());
    assertThatThrownBy(guard::refresh).hasMessageContaining("is wrong");
  }
}
