// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backupstore.cipher;

import static io.tapdb.backupstore.objects.ObjectStoreContract.get;
import static io.tapdb.backupstore.objects.ObjectStoreContract.names;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.backupstore.objects.HeapStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The file of a key, and the data key under it. */
class KeyRingTest {
  private final HeapStore store = new HeapStore();
  private final KeyRing ring = new KeyRing(store);
  private final EncryptionKey first = EncryptionKey.random();
  private final EncryptionKey second = EncryptionKey.random();

  private String dataKey(EncryptionKey key) throws IOException {
    return ring.open(ring.stored().getFirst(), key).fingerprint();
  }

  @Test
  void aKeyFileIsReadInAnyUsualSpellingAndNeverShown(@TempDir Path directory) throws IOException {
    byte[] secret = new byte[32];
    Arrays.fill(secret, (byte) 0xfb);
    String text = Base64.getEncoder().encodeToString(secret);
    Path file = directory.resolve("key");
    for (String spelling :
        List.of(
            text,
            text + "\n",
            "\uFEFF " + text + "\r\n",
            Base64.getUrlEncoder().withoutPadding().encodeToString(secret))) {
      assertThat(EncryptionKey.read(Files.writeString(file, spelling)).fingerprint())
          .isEqualTo(new EncryptionKey(secret).fingerprint());
    }
    for (String wrong :
        List.of(
            "", text.substring(4), text + text, "pass word!", HexFormat.of().formatHex(secret))) {
      assertThatThrownBy(() -> EncryptionKey.read(Files.writeString(file, wrong)))
          .hasMessage(
              file + " must have 32 random bytes in Base64, as openssl rand -base64 32 makes them");
    }
  }

  @Test
  void aWrongKeyIsToldFromADamagedObject() throws IOException {
    ring.create(first);
    assertThatThrownBy(() -> dataKey(second)).hasMessageContaining("is wrong");

    String name = "keys/" + names(store, "keys").getFirst();
    store.replace(name, Arrays.copyOf(get(store, name), 60));
    assertThatThrownBy(() -> dataKey(first)).hasMessageContaining(name + " is damaged");
  }

  @Test
  void afterAChangeOnlyTheNewKeyOpensTheSameData() throws IOException {
    ring.create(first);
    String data = dataKey(first);
    assertThatThrownBy(() -> ring.change(EncryptionKey.random(), second))
        .hasMessageContaining("is wrong");
    assertThatThrownBy(() -> ring.change(first, first)).hasMessageContaining("the same");

    assertThat(ring.change(first, second)).isEmpty();

    assertThat(dataKey(second)).isEqualTo(data);
    assertThat(names(store, "keys")).hasSize(1);
    assertThatThrownBy(() -> dataKey(first)).hasMessageContaining("its key has been changed");
  }

  @Test
  void junkThatPassesForANewerKeyIsNamed() throws IOException {
    ring.create(first);
    String data = dataKey(first);
    String junk = "keys/v1-000999-0123456789abcdef-0123456789abcdef";
    assertThat(store.put(junk, out -> out.write(1))).isTrue();
    assertThatThrownBy(() -> dataKey(first)).hasMessageEndingWith(junk + " away");

    store.delete(junk);
    assertThat(dataKey(first)).isEqualTo(data);
    assertThat(ring.change(first, second)).isEmpty();
    assertThatThrownBy(() -> dataKey(first)).hasMessageNotContaining("away");
  }

  @Test
  void aChangeThatCouldNotDeleteSaysSoAndCanBeRepeated() throws IOException {
    ring.create(first);
    store.refusesDeletes = true;
    assertThat(ring.change(first, second)).get().asString().contains("access denied");
    assertThatThrownBy(() -> dataKey(first)).hasMessageContaining("is wrong");

    store.refusesDeletes = false;
    assertThat(ring.change(first, second)).isEmpty();
    assertThat(names(store, "keys")).singleElement().asString().startsWith("v1-000002-");
  }

  @Test
  void aDataKeyThatArrivesLateDoesNotCount() throws IOException {
    store.ignoresConditions = true;
    store.refusesDeletes = true;
    ring.create(first);
    String data = dataKey(first);
    for (int i = 0; i < 10; i++) {
      ring.create(i % 2 == 0 ? first : second);
      assertThat(dataKey(first)).isEqualTo(data);
    }
  }

  @Test
  void aLaterFormatIsRefused() {
    store.replace("keys/v2-000001-0123456789abcdef-0123456789abcdef", new byte[1]);
    assertThatThrownBy(() -> dataKey(first)).hasMessageContaining("needs a later version");
  }
}
