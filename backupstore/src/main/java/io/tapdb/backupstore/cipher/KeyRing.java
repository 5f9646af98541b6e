// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backupstore.cipher;

import io.tapdb.backupstore.objects.ObjectStore;
import java.io.IOException;
import java.io.InputStream;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The data key of an encrypted directory, which is stored in it under the operator's key. Changing
 * that key stores the data key once more, with the next number. No two objects get the same name,
 * so not even a server that ignores conditional writes can lose the key.
 */
public final class KeyRing {
  /** Where the data key is stored. */
  public static final String DIRECTORY = "keys";

  private static final int VERSION = 1;

  /** The version of the format, the number of the key, its fingerprint, and a random part. */
  private static final Pattern NAME =
      Pattern.compile("v(\\d{1,9})-(\\d{1,9})-([0-9a-f]{16})-[0-9a-f]{16}");

  /** The highest number counts; of two with one number, the one that was there first. */
  private static final Comparator<Stored> CURRENT_FIRST =
      Comparator.comparingInt(Stored::number)
          .reversed()
          .thenComparingLong(each -> each.entry().millis())
          .thenComparing(Stored::path);

  record Stored(
      String path, int version, int number, String fingerprint, ObjectStore.Entry entry) {}

  private final ObjectStore store;

  public KeyRing(ObjectStore store) {
    this.store = store;
  }

  /** Whether the directory is encrypted. */
  public boolean exists() throws IOException {
    return !stored().isEmpty();
  }

  /** Whether an object of {@link #DIRECTORY} has the name of a data key. */
  public static boolean isKey(String name) {
    return NAME.matcher(name).matches();
  }

  /** The objects with a data key; the first one counts. */
  List<Stored> stored() throws IOException {
    List<Stored> all = new ArrayList<>();
    for (ObjectStore.Entry each : store.list(DIRECTORY)) {
      Matcher name = NAME.matcher(each.name());
      if (name.matches()) {
        all.add(
            new Stored(
                DIRECTORY + "/" + each.name(),
                Integer.parseInt(name.group(1)),
                Integer.parseInt(name.group(2)),
                name.group(3),
                each));
      }
    }
    all.sort(CURRENT_FIRST);
    return all;
  }

  /**
   * The data key in an object.
   *
   * @throws IOException if the key is not that of the object
   */
  EncryptionKey open(Stored current, EncryptionKey key) throws IOException {
    if (current.version() != VERSION) {
      throw new IOException(
          store.show("") + " is encrypted in a way that needs a later version of TapDB");
    }
    if (!current.fingerprint().equals(key.fingerprint())) {
      throw new IOException(
          "the key of --encryption-key-file is wrong: "
              + store.show("")
              + " is encrypted with another one"
              + (current.number() > 1
                  ? ", and its key has been changed at "
                      + Instant.ofEpochMilli(current.entry().millis())
                      + wayBack(current, key)
                  : ""));
    }
    try (InputStream in = new EncryptedStore(store, key).get(current.path())) {
      if (in == null) {
        throw new IOException("the key of " + store.show("") + " has just been changed");
      }
      return new EncryptionKey(in.readAllBytes());
    }
  }

  /** A change removes the object of the old key. If that is there, the newer one may be junk. */
  private String wayBack(Stored current, EncryptionKey key) throws IOException {
    return stored().stream().anyMatch(each -> each.fingerprint().equals(key.fingerprint()))
        ? "; if you have not changed it, move " + store.show(current.path()) + " away"
        : "";
  }

  /** Gives the directory a data key, unless it gets another one first. The caller has its lock. */
  public void create(EncryptionKey key) throws IOException {
    var unused = add(1, EncryptionKey.random(), key);
  }

  /** Returns whether the new object is the one that counts. */
  private boolean add(int number, EncryptionKey data, EncryptionKey key) throws IOException {
    String path =
        String.format(
            Locale.ROOT,
            "%s/v%d-%06d-%s-%016x",
            DIRECTORY,
            VERSION,
            number,
            key.fingerprint(),
            new SecureRandom().nextLong());
    var unused = new EncryptedStore(store, key).put(path, data::writeTo);
    List<Stored> all = stored();
    if (all.stream().noneMatch(each -> each.path().equals(path))) {
      throw new IOException(store.show(path) + " was stored, but the server does not list it");
    }
    if (all.getFirst().path().equals(path)) {
      return true;
    }
    try {
      store.delete(path);
    } catch (IOException refused) {
      // it does not count
    }
    return false;
  }

  /**
   * Has the directory need another key. An interrupted change can be repeated. The caller has the
   * lock of the directory.
   *
   * @return why the data key under the old key could not be removed; empty if it was
   */
  public Optional<String> change(EncryptionKey old, EncryptionKey wanted) throws IOException {
    if (old.fingerprint().equals(wanted.fingerprint())) {
      throw new IOException("the new key is the same as the old one");
    }
    Stored before = stored().getFirst();
    if (!before.fingerprint().equals(wanted.fingerprint())
        && !add(before.number() + 1, open(before, old), wanted)) {
      throw new IOException(
          "another process has changed the key of " + store.show("") + " meanwhile");
    }
    List<Stored> all = stored();
    // nothing is removed before the new object has been read back
    var unused = open(all.getFirst(), wanted);
    try {
      for (Stored each : all.subList(1, all.size())) {
        store.delete(each.path());
      }
      return Optional.empty();
    } catch (IOException refused) {
      return Optional.of(String.valueOf(refused.getMessage()));
    }
  }
}
