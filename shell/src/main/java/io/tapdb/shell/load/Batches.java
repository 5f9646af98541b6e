// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.load;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ObjIntConsumer;

/**
 * Gathers items into batches of bounded size. An item that is larger than the bound is a batch of
 * its own.
 *
 * @param <T> a document, or a statement
 */
public final class Batches<T> {
  private final int maxItems;
  private final int maxBytes;
  private final ObjIntConsumer<List<T>> sender;
  private List<T> items = new ArrayList<>();
  private int bytes;

  /** The sender gets each batch with its bytes, on the thread that adds. */
  public Batches(int maxItems, int maxBytes, ObjIntConsumer<List<T>> sender) {
    this.maxItems = maxItems;
    this.maxBytes = maxBytes;
    this.sender = sender;
  }

  /** Takes an item, and sends the batch as soon as it is full. */
  public void add(T item, int size) {
    if (size > maxBytes - bytes) {
      flush();
    }
    items.add(item);
    bytes += size;
    if (bytes >= maxBytes || items.size() == maxItems) {
      flush();
    }
  }

  /** Sends what has gathered, if anything has. */
  public void flush() {
    List<T> batch = items;
    int size = bytes;
    items = new ArrayList<>();
    bytes = 0;
    if (!batch.isEmpty()) {
      sender.accept(batch, size);
    }
  }
}
