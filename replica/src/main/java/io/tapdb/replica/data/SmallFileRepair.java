// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.data;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.replica.port.NodeLog;
import java.io.IOException;

/** Mends the {@link MemberFiles}, and says so. */
public final class SmallFileRepair {
  private static final int LOG_MENDED = 7310930;

  private SmallFileRepair() {}

  /** Rewrites each damaged or missing file from its twin. */
  public static void run(MemberFiles files, NodeLog log) throws IOException {
    for (String name : files.mend()) {
      report(name, log);
    }
  }

  /** Logs that a file has been mended. */
  public static void report(String name, NodeLog log) {
    log.warn(
        NodeLog.Component.STORAGE,
        LOG_MENDED,
        "Rewrote a small file that was damaged or missing",
        new DocWriter().put("file", name));
  }
}
