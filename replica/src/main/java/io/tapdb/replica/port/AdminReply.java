// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.port;

import io.tapdb.document.TapdbException;
import java.util.function.Consumer;

/** Called once with the outcome of a request to the member; on any thread. */
public interface AdminReply {
  /**
   * The request succeeded.
   *
   * @param note something the user should know, or empty
   */
  void done(String note);

  /** The request failed. */
  void refused(TapdbException why);

  /** An answer made of two callbacks. */
  static AdminReply of(Consumer<String> done, Consumer<TapdbException> refused) {
    return new AdminReply() {
      @Override
      public void done(String note) {
        done.accept(note);
      }

      @Override
      public void refused(TapdbException why) {
        refused.accept(why);
      }
    };
  }
}
