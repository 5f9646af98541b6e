// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backupstore.cipher;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.crypto.tink.DeterministicAead;
import com.google.crypto.tink.StreamingAead;
import com.google.crypto.tink.subtle.AesGcmHkdfStreaming;
import com.google.crypto.tink.subtle.AesSiv;
import io.tapdb.backup.source.FileSum;
import io.tapdb.backup.source.StoredFile;
import io.tapdb.backupstore.objects.ObjectHistory;
import io.tapdb.backupstore.objects.ObjectStore;
import io.tapdb.document.TapdbException;
import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.GeneralSecurityException;
import java.security.ProviderException;
import java.util.Base64;
import java.util.function.Consumer;

/**
 * Encrypts and authenticates the objects of another store. The name of an object is authenticated
 * with its content, so no object can stand in for another. The names of a backup's files, which
 * have checksums of their content, are encrypted too; the other names have only times.
 *
 * <p>Reading an object that is not what was written throws a {@link TapdbException}.
 */
public final class EncryptedStore implements ObjectStore {
  /** A segment stays in the processor's cache. This is part of the format. */
  private static final int SEGMENT_BYTES = 64 << 10;

  private static final int HEADER_BYTES = 40;
  private static final int TAG_BYTES = 16;
  private static final int NAME_KEY_BYTES = 64;
  private static final String HIDDEN = StoredFile.DIRECTORY + "/";

  private final ObjectStore store;
  private volatile StreamingAead contents;
  private volatile DeterministicAead names;

  public EncryptedStore(ObjectStore store, EncryptionKey key) {
    this.store = store;
    use(key);
  }

  /** Has all further calls use that key. */
  void use(EncryptionKey key) {
    try {
      contents =
          new AesGcmHkdfStreaming(
              key.derive("contents", EncryptionKey.BYTES),
              "HmacSha256",
              EncryptionKey.BYTES,
              SEGMENT_BYTES,
              0);
      names = new AesSiv(key.derive("names", NAME_KEY_BYTES));
    } catch (GeneralSecurityException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  @Override
  public boolean put(String name, Content content) throws IOException {
    return store.put(stored(name), sealed(name, content));
  }

  @Override
  public void overwrite(String name, Content content) throws IOException {
    store.overwrite(stored(name), sealed(name, content));
  }

  private Content sealed(String name, Content content) {
    return out -> {
      try {
        // closed only if all is written: closing marks the last segment
        OutputStream sealing =
            contents.newEncryptingStream(new StaysOpen(out), name.getBytes(UTF_8));
        content.writeTo(sealing);
        sealing.close();
      } catch (GeneralSecurityException impossible) {
        throw new IllegalStateException(impossible);
      }
    };
  }

  @Override
  public InputStream get(String name) throws IOException {
    InputStream sealed = store.get(stored(name));
    try {
      return sealed == null ? null : new Opening(name, new Watched(sealed));
    } catch (GeneralSecurityException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  /** Has the lengths of the plain objects, and leaves out files that this key has not named. */
  @Override
  public void list(String directory, Consumer<Entry> each) throws IOException {
    boolean isHidden = directory.equals(StoredFile.DIRECTORY);
    store.list(
        directory,
        entry -> {
          String name = isHidden ? revealed(entry.name()) : entry.name();
          long segments = Math.ceilDiv(entry.bytes(), SEGMENT_BYTES);
          long bytes = Math.max(0, entry.bytes() - HEADER_BYTES - segments * TAG_BYTES);
          if (name != null) {
            each.accept(new Entry(name, bytes, entry.millis(), entry.archived()));
          }
        });
  }

  @Override
  public boolean keepsVersions() {
    return store.keepsVersions();
  }

  @Override
  public void histories(String directory, String after, ObjectHistory.Visitor each)
      throws IOException {
    if (!directory.equals(StoredFile.DIRECTORY)) {
      store.histories(directory, after, each);
      return;
    }
    store.histories(
        directory,
        "",
        history -> {
          String name = revealed(history.name());
          if (name != null && name.compareTo(after) > 0) {
            each.visit(history.named(name));
          }
        });
  }

  @Override
  public void delete(String name) throws IOException {
    store.delete(stored(name));
  }

  @Override
  public void discardUnfinished(String directory) throws IOException {
    store.discardUnfinished(directory);
  }

  /** The name under which an operator finds the object. */
  @Override
  public String show(String name) {
    return store.show(stored(name));
  }

  private String stored(String name) {
    if (!name.startsWith(HIDDEN)) {
      return name;
    }
    try {
      byte[] sealed =
          names.encryptDeterministically(
              name.substring(HIDDEN.length()).getBytes(UTF_8), new byte[0]);
      return HIDDEN + Base64.getUrlEncoder().withoutPadding().encodeToString(sealed);
    } catch (GeneralSecurityException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  private String revealed(String stored) {
    try {
      return new String(
          names.decryptDeterministically(Base64.getUrlDecoder().decode(stored), new byte[0]),
          UTF_8);
    } catch (GeneralSecurityException | IllegalArgumentException foreign) {
      return null;
    }
  }

  private static final class StaysOpen extends FilterOutputStream {
    StaysOpen(OutputStream out) {
      super(out);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
      out.write(bytes, from, length);
    }

    @Override
    public void close() {
      // the store closes it
    }
  }

  /** Remembers a failure of the store, which Tink throws as it throws its own. */
  private static final class Watched extends FilterInputStream {
    private IOException failure;

    Watched(InputStream in) {
      super(in);
    }

    @Override
    public int read(byte[] into, int from, int length) throws IOException {
      try {
        return in.read(into, from, length);
      } catch (IOException failed) {
        failure = failed;
        throw failed;
      }
    }
  }

  private final class Opening extends InputStream {
    private final String name;
    private final Watched sealed;
    private final InputStream plain;

    Opening(String name, Watched sealed) throws GeneralSecurityException, IOException {
      this.name = name;
      this.sealed = sealed;
      this.plain = contents.newDecryptingStream(sealed, name.getBytes(UTF_8));
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return readNBytes(one, 0, 1) == 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] into, int from, int length) throws IOException {
      try {
        return plain.read(into, from, length);
      } catch (IOException | ProviderException failed) {
        if (sealed.failure != null) {
          throw sealed.failure;
        }
        throw FileSum.damaged(show(name), "it was changed, cut or swapped for another object");
      }
    }

    @Override
    public void close() throws IOException {
      sealed.close();
    }
  }
}
