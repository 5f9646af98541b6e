// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.parameter;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.replica.data.NodeData;
import java.util.List;

/**
 * The parameters that hold for the whole set. They are {@link DefaultMaxTime} and {@code
 * changeStreamOptions}, which says how long documents before changes are kept. That is stored in
 * the replicated data and read when it is needed.
 */
public final class ClusterParameters {
  /** The collection that stores {@code changeStreamOptions}. */
  public static final Namespace STORED = new Namespace("config", "clusterParameters");

  public static final String CHANGE_STREAM_OPTIONS = "changeStreamOptions";

  public static final List<String> NAMES = List.of(CHANGE_STREAM_OPTIONS, DefaultMaxTime.NAME);

  private static final String IMAGES = "preAndPostImages";
  private static final String EXPIRY = "expireAfterSeconds";
  private static final String OFF = "off";

  private final NodeData data;

  public ClusterParameters(NodeData data) {
    this.data = data;
  }

  /** Throws unless there is a parameter of that name. */
  public static void requireKnown(String name) {
    if (name == null || !NAMES.contains(name)) {
      throw new TapdbException(
          ErrorCode.NO_SUCH_KEY, "Unknown server parameter: " + name + "; there are " + NAMES);
    }
  }

  /**
   * The setting to store for a new value.
   *
   * @throws TapdbException if it is not valid
   */
  public static Doc checked(Doc options) {
    Value images = options.get(IMAGES);
    Value expiry = images.isDocument() ? images.doc().get(EXPIRY) : Value.MISSING;
    boolean isOff = expiry.isString() && expiry.string().equals(OFF);
    if (!isOff && (!expiry.isNumber() || Numbers.toLong(expiry) <= 0)) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE,
          CHANGE_STREAM_OPTIONS
              + "."
              + IMAGES
              + "."
              + EXPIRY
              + " must be a positive number of seconds or 'off', not "
              + expiry);
    }
    return setting(isOff ? Value.of(OFF) : Value.of(Numbers.toLong(expiry)));
  }

  private static Doc setting(Value expiry) {
    return new DocWriter()
        .put("_id", CHANGE_STREAM_OPTIONS)
        .open(IMAGES)
        .put(EXPIRY, expiry)
        .close()
        .build();
  }

  /** The parameter as it is stored, or its default; to be called while the data are open. */
  public Doc changeStreamOptions() {
    return data.engine()
        .reads()
        .setting(STORED, CHANGE_STREAM_OPTIONS, false)
        .orElseGet(() -> setting(Value.of(OFF)));
  }

  /** How long images are kept; 0 if they stay as long as the oplog. */
  public long imageSeconds() {
    // clients can write to the collection too
    Value images = changeStreamOptions().get(IMAGES);
    Value expiry = images.isDocument() ? images.doc().get(EXPIRY) : Value.MISSING;
    return expiry.isNumber() ? Numbers.toLong(expiry) : 0;
  }
}
