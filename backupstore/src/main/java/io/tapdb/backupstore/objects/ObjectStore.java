// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backupstore.objects;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Objects that are written once, and appear whole or not at all. What a call has done is durable,
 * and is seen by all later calls of any process. Names have at most one slash. Thread-safe.
 */
public interface ObjectStore {
  /** The content of an object, which may be asked for more than once. */
  interface Content {
    /** Writes all of it; the stream is closed by its owner. */
    void writeTo(OutputStream out) throws IOException;
  }

  /**
   * An object in a list.
   *
   * @param name its name within the directory
   * @param millis when it was written, by the clock of the store
   * @param archived whether its storage class needs a request to thaw it before it can be read
   */
  record Entry(String name, long bytes, long millis, boolean archived) {
    public Entry(String name, long bytes, long millis) {
      this(name, bytes, millis, false);
    }
  }

  /** The store lacks a feature, or withholds it. */
  final class Unavailable extends IOException {
    private static final long serialVersionUID = 1L;

    private final boolean withheld;

    public Unavailable(String message, boolean withheld, Throwable cause) {
      super(message, cause);
      this.withheld = withheld;
    }

    /** Whether the store may have the feature, but forbids it or fails at it. */
    public boolean isWithheld() {
      return withheld;
    }
  }

  /**
   * Stores an object.
   *
   * @return false if the name is taken. Not every store can tell, and some replace the object
   *     instead. So the safety of a caller must rest on names that are unique or follow from the
   *     content.
   */
  boolean put(String name, Content content) throws IOException;

  /** Stores an archived object anew. A store with archives keeps the old one if that fails. */
  default void overwrite(String name, Content content) throws IOException {
    delete(name);
    var unused = put(name, content);
  }

  /**
   * Opens an object; null if there is none.
   *
   * @throws io.tapdb.document.TapdbException if it is archived and not thawed
   */
  InputStream get(String name) throws IOException;

  /**
   * Lists the objects of a directory, in any order.
   *
   * @param directory empty for the objects without a slash
   */
  void list(String directory, Consumer<Entry> each) throws IOException;

  /** The same for a directory with few objects. */
  default List<Entry> list(String directory) throws IOException {
    List<Entry> all = new ArrayList<>();
    list(directory, all::add);
    return all;
  }

  /** Whether a put or get has shown that the store keeps what is deleted or overwritten. */
  default boolean keepsVersions() {
    return false;
  }

  /**
   * Lists the histories of a directory's objects, deleted ones too, by their stored names.
   *
   * @param after only names that sort after this one are wanted
   * @throws Unavailable if the store does not tell
   */
  default void histories(String directory, String after, ObjectHistory.Visitor each)
      throws IOException {
    throw new Unavailable(show("") + " has no versions", false, null);
  }

  /** Deletes an object, if it exists. */
  void delete(String name) throws IOException;

  /** Frees what interrupted puts into a directory have left. A put that still runs begins again. */
  void discardUnfinished(String directory) throws IOException;

  /** How messages refer to an object, or to the store if the name is empty. */
  String show(String name);
}
