// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backupstore.cipher;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.backupstore.objects.HeapStore;
import io.tapdb.backupstore.objects.ObjectStore;
import io.tapdb.backupstore.objects.ObjectStoreContract;
import io.tapdb.document.TapdbException;
import java.io.IOException;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Encryption keeps the contract of the port, shows nothing, and notices every change. */
class EncryptedStoreTest extends ObjectStoreContract {
  private static final int SEGMENT = 64 << 10;

  private final HeapStore below = new HeapStore();
  private final EncryptedStore store = new EncryptedStore(below, EncryptionKey.random());

  @Override
  protected ObjectStore store() {
    return store;
  }

  private void assertRefused(String name, byte[] stored) {
    below.replace(name, stored);
    assertThatThrownBy(() -> get(store, name))
        .isInstanceOf(TapdbException.class)
        .hasMessage(
            "heap/" + name + " is damaged: it was changed, cut or swapped for another object");
  }

  @Test
  void neitherContentNorTheNameOfAFileShows() throws IOException {
    put(store, "files/base-000012.sst", "shop.orders".repeat(100).getBytes(UTF_8));
    String stored = "files/" + names(below, "files").getFirst();

    assertThat(stored).doesNotContain("000012");
    assertThat(store.show("files/base-000012.sst")).isEqualTo("heap/" + stored);
    assertThat(new String(get(below, stored), UTF_8)).doesNotContain("orders");
    assertThat(names(new EncryptedStore(below, EncryptionKey.random()), "files")).isEmpty();
  }

  @Test
  void aChangedCutLongerOrReorderedObjectIsRefused() throws IOException {
    put(store, "a", bytes(3 * SEGMENT));
    byte[] sound = get(below, "a");
    for (int at : List.of(0, 1, 39, 40, SEGMENT - 1, SEGMENT, sound.length - 1)) {
      byte[] changed = sound.clone();
      changed[at] ^= 1;
      assertRefused("a", changed);
    }
    for (int length :
        List.of(
            0,
            1,
            40,
            41,
            56,
            SEGMENT,
            SEGMENT + 1,
            3 * SEGMENT,
            sound.length - 1,
            sound.length + 1)) {
      assertRefused("a", Arrays.copyOf(sound, length));
    }
    byte[] reordered = sound.clone();
    System.arraycopy(sound, SEGMENT, reordered, 2 * SEGMENT, SEGMENT);
    System.arraycopy(sound, 2 * SEGMENT, reordered, SEGMENT, SEGMENT);
    assertRefused("a", reordered);
    assertRefused("b", sound);
  }

  @Test
  void anObjectOfAnotherDirectoryIsRefused() throws IOException {
    put(new EncryptedStore(below, EncryptionKey.random()), "a", bytes(10));
    assertRefused("a", get(below, "a"));
  }

  /** Backups of today must open with every later version of TapDB and of Tink. */
  @Test
  void theFormatStaysReadable() throws IOException {
    HeapStore stored = new HeapStore();
    EncryptionKey key = new EncryptionKey(new byte[EncryptionKey.BYTES]);
    stored.replace(
        "keys/v1-000001-3767c1fb2ccbd7a5-c5f039daedd19726",
        Base64.getDecoder()
            .decode(
                "KEuRj3HClTgcXlWFYdfDUPhebjZJvzwlGI6r+kdZyPZP9zBeale5Hn9zNWWj3gj3UCKl7exIoDyT2skxJbhlqLZl0DZr5LKZwJ4mguO+YnDXKZWt9fCkwQ=="));
    stored.replace(
        "files/HMMc3mCRN4Kgw-8nP70j1iOGhq4",
        Base64.getDecoder()
            .decode(
                "KJ282vnSVFfyKhSgoLCljQI1Tj1dy+xM0XfOZs0B1hFIE7Ep4qc5bCUbJPdOkBbQ4xR7595IKhQmh11koWY9"));

    ObjectStore opened = new KeyGuard(stored, key, warning -> {}).objects();

    assertThat(names(opened, "files")).containsExactly("name");
    assertThat(get(opened, "files/name")).asString(UTF_8).isEqualTo("content");
  }
}
