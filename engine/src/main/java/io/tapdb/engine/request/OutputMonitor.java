// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.request;

import java.util.function.Consumer;

/** Delays and counts the writes of a pipeline with {@code $out} or {@code $merge}. */
public interface OutputMonitor {
  /**
   * Called before some documents are written.
   *
   * @param documents how many
   * @param write writes them; called now or later, on any thread
   * @param refuse called instead with the reason why they must not be written
   */
  void admit(int documents, Runnable write, Consumer<RuntimeException> refuse);

  /** Called after documents were inserted. */
  void inserted(long documents);

  /**
   * Called after rows were merged into documents.
   *
   * @param rows how many rows
   * @param modified how many documents they changed
   */
  void merged(long rows, long modified);
}
