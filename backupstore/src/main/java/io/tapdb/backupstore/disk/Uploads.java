// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backupstore.disk;

import io.tapdb.backup.source.StoredFile;
import io.tapdb.backupstore.objects.Background;
import io.tapdb.backupstore.objects.ObjectStore;
import io.tapdb.document.TapdbException;
import io.tapdb.engine.store.DamagedFileException;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Sends finished files to the store, several at once. A file of a store is verified first, and is
 * not sent if it is damaged. Confined to one thread.
 */
final class Uploads {
  private record Running(CompletableFuture<Boolean> done, long bytes) {}

  private final ObjectStore store;
  private final Scratches scratches;
  private final List<Running> running = new ArrayList<>();

  Uploads(ObjectStore store, Scratches scratches) {
    this.store = store;
    this.scratches = scratches;
  }

  /**
   * Begins to send a file, and takes over its scratch file.
   *
   * @param file what it is, if it is a file of a backup; otherwise null
   * @param replaces whether an object of that name is of no use, even if it can be read now
   */
  CompletableFuture<Boolean> start(
      String name, StoredFile file, Scratch content, boolean replaces) {
    long bytes = content.length();
    running.add(new Running(Background.start(() -> send(name, file, content, replaces)), bytes));
    return running.getLast().done();
  }

  private boolean send(String name, StoredFile file, Scratch content, boolean replaces)
      throws IOException {
    try {
      if (file != null) {
        content.verify(file);
      }
      if (replaces) {
        store.overwrite(name, content::writeTo);
        // a server that has kept the storage class is treated as if the object were damaged
        if (opens(name)) {
          return true;
        }
      }
      // it is there already if the reply to an earlier try was lost
      if (store.put(name, content::writeTo) || isStored(name, content)) {
        return true;
      }
      if (file == null) {
        throw new IOException(store.show(name) + " has been written by another process");
      }
      // its name follows from its content, so what is there is damaged
      store.delete(name);
      return store.put(name, content::writeTo);
    } finally {
      scratches.giveBack(content);
    }
  }

  private boolean opens(String name) throws IOException {
    try (InputStream stored = store.get(name)) {
      return stored != null;
    } catch (TapdbException archived) {
      return false;
    }
  }

  private boolean isStored(String name, Scratch content) throws IOException {
    try (InputStream stored = store.get(name)) {
      return stored != null && content.isSameAs(stored);
    } catch (TapdbException damaged) {
      return false;
    }
  }

  /** Waits until another file may be begun. One large file does not hold up the next. */
  void awaitRoom() throws IOException {
    forgetEnded();
    while (running.size() > 1
        && !Scratches.haveRoom(running.size(), running.stream().mapToLong(Running::bytes).sum())) {
      Background.awaitQuietly(
          CompletableFuture.anyOf(
              running.stream().map(Running::done).toArray(CompletableFuture<?>[]::new)));
      forgetEnded();
    }
  }

  /** Waits until all files are stored or refused as damaged. */
  void awaitAll() throws IOException {
    running.forEach(each -> Background.awaitQuietly(each.done()));
    forgetEnded();
  }

  private void forgetEnded() throws IOException {
    for (Running each : List.copyOf(running)) {
      if (each.done().isDone()) {
        running.remove(each);
        try {
          var unused = Background.await(each.done());
        } catch (DamagedFileException leftOut) {
          // whoever asks for its verification is told
        }
      }
    }
  }
}
