// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backupstore.cipher;

import io.tapdb.backupstore.objects.ObjectStore;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/**
 * Keeps the data key of a running tool and that of its directory the same. Otherwise a follower
 * whose directory has lost its key would store what nobody can decrypt. Confined to one thread.
 */
public final class KeyGuard {
  /** More than any object with a data key has. */
  private static final int MAX_BYTES = 4096;

  private final ObjectStore store;
  private final KeyRing ring;
  private final EncryptionKey key;
  private final Consumer<String> warn;
  private final EncryptedStore objects;
  private EncryptionKey data;
  private KeyRing.Stored known;

  /** The bytes of the known object, which may be under a newer key than this tool has. */
  private byte[] sealed;

  /**
   * Opens a directory that is encrypted.
   *
   * @throws IOException if the key is not that of the directory
   */
  public KeyGuard(ObjectStore store, EncryptionKey key, Consumer<String> warn) throws IOException {
    this.store = store;
    this.ring = new KeyRing(store);
    this.key = key;
    this.warn = warn;
    this.known = current();
    this.data = ring.open(known, key);
    this.sealed = read(known);
    this.objects = new EncryptedStore(store, data);
  }

  /** The objects under the data key. */
  public ObjectStore objects() {
    return objects;
  }

  /**
   * Stores the data key again if it is gone, overwritten or archived, or takes the one that another
   * tool has made in its place.
   *
   * @return whether the data key is now another one
   * @throws IOException if the directory was begun anew under a key that this tool lacks
   */
  public boolean refresh() throws IOException {
    List<KeyRing.Stored> all = ring.stored();
    if (!all.isEmpty() && !isSpoiled(all.getFirst())) {
      return adopt(all.getFirst());
    }
    store.overwrite(known.path(), out -> out.write(sealed));
    if (all.isEmpty() && ring.stored().size() > 1) {
      // another tool has made a key meanwhile, and may already use it
      store.delete(known.path());
    } else {
      warn.accept(
          "the key "
              + store.show(known.path())
              + " was "
              + (all.isEmpty() ? "gone" : "overwritten or archived")
              + "; it is stored again");
    }
    return adopt(current());
  }

  private boolean isSpoiled(KeyRing.Stored current) throws IOException {
    return current.path().equals(known.path())
        && (current.entry().archived()
            || (!current.equals(known) && !Arrays.equals(read(current), sealed)));
  }

  private boolean adopt(KeyRing.Stored current) throws IOException {
    if (current.path().equals(known.path())) {
      known = current;
      return false;
    }
    // a change of the operator's key leaves the data key as it is
    boolean isChange =
        current.number() > known.number() && !current.fingerprint().equals(key.fingerprint());
    EncryptionKey found = isChange ? data : ring.open(current, key);
    sealed = read(current);
    known = current;
    if (isChange) {
      warn.accept(
          "the key of "
              + store.show("")
              + " has been changed; this tool needs the new one at its next start");
    }
    if (found.fingerprint().equals(data.fingerprint())) {
      return false;
    }
    data = found;
    objects.use(found);
    warn.accept(
        store.show("")
            + " has lost its key and got another one; what was stored before cannot be decrypted");
    return true;
  }

  private KeyRing.Stored current() throws IOException {
    return ring.stored().stream().findFirst().orElseThrow(this::justChanged);
  }

  private byte[] read(KeyRing.Stored object) throws IOException {
    try (InputStream in = store.get(object.path())) {
      if (in == null) {
        throw justChanged();
      }
      return in.readNBytes(MAX_BYTES);
    }
  }

  private IOException justChanged() {
    return new IOException("the key of " + store.show("") + " has just been changed");
  }
}
