// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.console;

import io.tapdb.shell.cli.Secrets;
import java.time.Instant;
import org.jline.reader.impl.history.DefaultHistory;

/** The history of typed statements, without those that contain a password. */
final class DiscreetHistory extends DefaultHistory {
  @Override
  public void add(Instant time, String statement) {
    if (!Secrets.areIn(statement)) {
      super.add(time, statement);
    }
  }
}
