// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.image;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.store.Snapshot;
import io.tapdb.engine.store.Tables;
import io.tapdb.engine.store.VersionStore;
import io.tapdb.oplog.OpTime;
import java.nio.ByteBuffer;
import java.util.UUID;

/**
 * Stores what documents were before they were changed, by the place of the change in the oplog:
 * {@code timestamp · number in the entry · collection}. The thread that applies an entry stores its
 * images, so they are neither in the oplog nor sent, and right after a rollback, a recovery or an
 * initial sync. Used by the thread that applies entries; {@link #read} by any.
 */
public final class PreImages {
  /** The option of a collection, {@code {enabled: true}}. */
  public static final String OPTION = "changeStreamPreAndPostImages";

  /** The read-only collection that shows the images. */
  public static final Namespace SHOWN = new Namespace("config", "system.preimages");

  private static final int KEY_BYTES = Long.BYTES + Integer.BYTES + 2 * Long.BYTES;

  private final VersionStore store;
  private OpTime newest = OpTime.NULL;
  private int number;

  public PreImages(VersionStore store) {
    this.store = store;
  }

  /** Whether a collection keeps images. */
  public static boolean areKept(CollectionEntry collection) {
    return !collection.options().isEmpty() && collection.options().has(OPTION);
  }

  /** Whether an option asks for images. */
  public static boolean enables(Value option) {
    return option.isDocument() && option.doc().get("enabled").sameBytes(Value.TRUE);
  }

  /**
   * Like {@link #enables}, for what a client has given.
   *
   * @throws TapdbException if the collection cannot have images
   */
  public static boolean areAsked(Namespace namespace, Value option) {

    if (enables(option) && namespace.isLocal()) {
      throw new TapdbException(
          ErrorCode.INVALID_OPTIONS,
          OPTION + " cannot be enabled for " + namespace + ", which is not replicated");
    }
    return enables(option);
  }

  /** The number of the operation that was applied last, in its entry. */
  public int number() {
    return number;
  }

  /**
   * Called for each operation that is applied; those of a transaction have the same optime, and are
   * told apart by their order.
   *
   * @param before the document that it changed, null for none
   */
  public void applied(OpTime opTime, CollectionEntry collection, Doc before) {
    number = opTime.equals(newest) ? number + 1 : 0;
    newest = opTime;
    if (before != null && areKept(collection)) {
      store.put(
          Tables.PRE_IMAGES,
          key(opTime.timestamp(), number, collection.uuid()),
          opTime,
          before.toByteArray());
    }
  }

  /** The document that a change found; null if it is not stored. */
  public static Doc read(Snapshot snapshot, long timestamp, int number, UUID collection) {
    byte[] found = snapshot.get(Tables.PRE_IMAGES, key(timestamp, number, collection));
    return found == null ? null : new Doc(found);
  }

  /** The first key of changes at that timestamp or later. */
  public static byte[] from(long timestamp) {
    return ByteBuffer.allocate(Long.BYTES).putLong(timestamp).array();
  }

  private static byte[] key(long timestamp, int number, UUID collection) {
    return ByteBuffer.allocate(KEY_BYTES)
        .putLong(timestamp)
        .putInt(number)
        .putLong(collection.getMostSignificantBits())
        .putLong(collection.getLeastSignificantBits())
        .array();
  }

  /** A row as a document of {@link #SHOWN}. */
  static Doc show(byte[] key, byte[] image) {
    ByteBuffer parts = ByteBuffer.wrap(key);
    long timestamp = parts.getLong();
    long operation = parts.getInt();
    UUID collection = new UUID(parts.getLong(), parts.getLong());
    return new DocWriter(image.length + 128)
        .open("_id")
        .put("nsUUID", CollectionEntry.valueOf(collection))
        .putTimestamp("ts", timestamp)
        .put("applyOpsIndex", operation)
        .close()
        .putDate("operationTime", (timestamp >>> Integer.SIZE) * 1000)
        .put("preImage", new Doc(image))
        .build();
  }
}
