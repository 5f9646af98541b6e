// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import java.util.function.Consumer;

/**
 * Says whether a write may store what releases before 0.7.0 refuse: some values in geospatial
 * indexes, {@link NewNames}, and options that come with the definitions of another set. Only its
 * plan shows that, so no command can ask beforehand. Thread-safe.
 */
public interface FormatGate {
  /** For data that no earlier release reads. */
  FormatGate OPEN =
      new FormatGate() {
        @Override
        public boolean isOpen() {
          return true;
        }

        @Override
        public void open(Runnable then, Consumer<RuntimeException> refused) {
          then.run();
        }
      };

  boolean isOpen();

  /** Has it opened for good, without blocking; one of the callbacks runs, on any thread. */
  void open(Runnable then, Consumer<RuntimeException> refused);
}
