// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backupstore.objects;

import io.tapdb.backupstore.objects.ObjectHistory.Version;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** A bucket with versions as it was at a time. It can only be read. */
public final class PastStore implements ObjectStore {
  /** The versions of a long oplog would not fit into the heap; the others cost a request each. */
  private static final int REMEMBERED_PER_DIRECTORY = 60_000;

  private final VersionedStore store;
  private final long millis;
  private final Set<String> growing;

  /** The last versions that were listed, by directory and path. */
  private final Map<String, Map<String, Version>> listed = new ConcurrentHashMap<>();

  /**
   * A view of a store.
   *
   * @param millis a time by the clock of the store
   * @param growing the directories that also show later objects, each as it was first stored
   */
  public PastStore(VersionedStore store, long millis, Set<String> growing) {
    this.store = store;
    this.millis = millis;
    this.growing = growing;
  }

  private Optional<Version> shown(String directory, ObjectHistory history) {
    return history
        .at(millis)
        .or(
            () ->
                history
                    .first()
                    .filter(first -> growing.contains(directory) && first.millis() > millis));
  }

  @Override
  public void list(String directory, Consumer<Entry> each) throws IOException {
    LinkedHashMap<String, Version> found = new LinkedHashMap<>();
    listed.remove(directory);
    store.histories(
        directory,
        "",
        history -> {
          Version version = shown(directory, history).orElse(null);
          if (version != null) {
            found.put(version.path(), version);
            if (found.size() > REMEMBERED_PER_DIRECTORY) {
              found.pollFirstEntry();
            }
            each.accept(
                new Entry(history.name(), version.bytes(), version.millis(), version.archived()));
          }
        });
    listed.put(directory, found);
  }

  @Override
  public InputStream get(String name) throws IOException {
    String directory = name.substring(0, Math.max(name.indexOf('/'), 0));
    Version version = listed.getOrDefault(directory, Map.of()).get(name);
    if (version == null) {
      version = store.history(name).flatMap(history -> shown(directory, history)).orElse(null);
    }
    return version == null ? null : store.getVersion(version);
  }

  @Override
  public boolean put(String name, Content content) throws IOException {
    throw readOnly();
  }

  @Override
  public void delete(String name) throws IOException {
    throw readOnly();
  }

  @Override
  public void discardUnfinished(String directory) throws IOException {
    throw readOnly();
  }

  private IOException readOnly() {
    return new IOException(show("") + " can only be read");
  }

  @Override
  public String show(String name) {
    return store.show(name)
        + (name.isEmpty() ? " as it was at " + Instant.ofEpochMilli(millis) : "");
  }
}
