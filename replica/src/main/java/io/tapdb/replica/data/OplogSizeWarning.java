// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.data;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.oplog.OpTime;
import io.tapdb.oplog.Oplog;
import io.tapdb.replica.port.NodeLog;
import java.io.IOException;

/**
 * Warns once, in advance, when the oplog is about to fill its disk. The oplog can outgrow its size
 * while its oldest entries are still needed, for example while a majority of the members is down.
 * When the disk is full, writes are refused and reads continue.
 */
final class OplogSizeWarning {
  private static final int LOG_HIGH = 7310017;
  private static final int LOG_LOW = 7310018;
  private static final int LOG_IMAGES = 7310019;

  /**
   * Warns when this fraction of the space available to the oplog is used, and resets below the
   * lower one.
   */
  private static final double HIGH = 0.8;

  private static final double LOW = 0.75;

  private final NodeLog log;
  private boolean high;
  private boolean highWithImages;

  OplogSizeWarning(NodeLog log) {
    this.log = log;
  }

  /**
   * Checks the oplog; called periodically.
   *
   * @param needed the newest entry that need not be kept
   */
  void look(Oplog oplog, OpTime needed) throws IOException {
    long bytes = oplog.space().bytes();
    long free = oplog.space().freeBytes();
    double used = bytes / (double) Math.max(1, bytes + free);
    boolean outgrown = bytes > oplog.space().settings().maxBytes();
    if (!high && outgrown && used >= HIGH) {
      high = true;
      log.warn(
          NodeLog.Component.STORAGE,
          LOG_HIGH,
          "The oplog is larger than it should be, as its entries are still needed, and fills its"
              + " disk; when that is full, writes will be refused. Bring back members that are"
              + " down, or make space",
          facts(oplog, free).put("neededBehind", needed.toString()));
    } else if (high && (!outgrown || used < LOW)) {
      high = false;
      log.info(
          NodeLog.Component.STORAGE,
          LOG_LOW,
          "The oplog no longer threatens to fill its disk",
          facts(oplog, free));
    }
  }

  /**
   * Checks the oplog together with the images of documents before changes, which stay as long as
   * its entries and can be many times as large.
   */
  void lookAtImages(Oplog oplog, long imageBytes) throws IOException {
    long bytes = oplog.space().bytes() + imageBytes;
    if (imageBytes == 0 || bytes <= oplog.space().settings().maxBytes()) {
      highWithImages = false;
      return;
    }
    long free = oplog.space().freeBytes();
    double used = bytes / ((double) bytes + free);
    if (!highWithImages && used >= HIGH) {
      log.warn(
          NodeLog.Component.STORAGE,
          LOG_IMAGES,
          "The oplog and the stored documents before changes fill the disk; when that is"
              + " full, writes will be refused. Set preImagesMaxMB, or make space",
          facts(oplog, free).put("preImageBytes", imageBytes));
    }
    highWithImages = used >= (highWithImages ? LOW : HIGH);
  }

  private static DocWriter facts(Oplog oplog, long free) {
    return new DocWriter()
        .put("oplogBytes", oplog.space().bytes())
        .put("oplogMaxBytes", oplog.space().settings().maxBytes())
        .put("freeBytes", free);
  }
}
