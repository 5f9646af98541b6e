// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver.internal.wire;

import io.tapdb.driver.TapCommandException;
import io.tapdb.driver.TapException;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonString;

/**
 * Errors by which a server says that one attempt had no effect. They say nothing about earlier
 * attempts, so they must not hide the failure of one that may have written.
 */
public final class Refusals {
  private static final String OVERLOADED = "SystemOverloadedError";
  private static final String NOT_STARTED = "RetryableError";
  private static final String NOTHING_WRITTEN = "NoWritesPerformed";

  private Refusals() {}

  /** Whether an overloaded server did not start the command. */
  public static boolean isOverload(Throwable failure) {
    return failure instanceof TapException known
        && known.hasErrorLabel(OVERLOADED)
        && known.hasErrorLabel(NOT_STARTED);
  }

  /** Whether the attempt had no effect. Servers before 0.7 do not label an overload so. */
  public static boolean hadNoEffect(Throwable failure) {
    return isOverload(failure)
        || (failure instanceof TapException known && known.hasErrorLabel(NOTHING_WRITTEN));
  }

  /**
   * The refusal of a later command of a bulk write, as the failure of the whole: without the labels
   * that invite the application to run all of it again.
   */
  public static TapCommandException ofRest(TapCommandException refusal) {
    BsonArray labels = new BsonArray();
    refusal.errorLabels().stream()
        .filter(label -> !label.equals(NOT_STARTED) && !label.equals(NOTHING_WRITTEN))
        .forEach(label -> labels.add(new BsonString(label)));
    String message = "the first statements were executed, but not the rest: " + refusal.errmsg();
    BsonDocument reply =
        refusal
            .reply()
            .clone()
            .append("errmsg", new BsonString(message))
            .append("errorLabels", labels);
    return new TapCommandException(reply, reply);
  }

  /** Whether the driver itself did not send a command, and will not: it is closed, for example. */
  public static boolean isOwn(Throwable failure) {
    return failure != null && failure.getClass() == TapException.class;
  }
}
