// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate.side;

import com.mongodb.event.CommandListener;
import com.mongodb.event.CommandSucceededEvent;
import io.tapdb.document.TimestampOrder;
import io.tapdb.document.bson.Doc;
import java.util.concurrent.atomic.AtomicLong;
import org.bson.RawBsonDocument;

/** Notes what replies say about time. The driver calls it on the thread of the request. */
final class Replies implements CommandListener {
  /**
   * The driver shows this only for streams of {@code watch}, which cannot ask for updates as they
   * are logged.
   */
  static final ThreadLocal<String> RESUME_TOKEN = ThreadLocal.withInitial(() -> "");

  final AtomicLong latest = new AtomicLong();

  @Override
  public void commandSucceeded(CommandSucceededEvent event) {
    if (event.getResponse() instanceof RawBsonDocument raw) {
      Doc reply = Session.bytes(raw);
      latest.accumulateAndGet(Bsons.number(reply, "operationTime"), TimestampOrder::later);
      RESUME_TOKEN.set(Bsons.text(reply, "cursor", "postBatchResumeToken", "_data"));
    }
  }
}
