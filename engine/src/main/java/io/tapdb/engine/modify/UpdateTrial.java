// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.modify;

import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.request.UpdateStatement;

/** An update that is parsed and computed but not written, for {@code explain}. */
public final class UpdateTrial {
  private final ParsedUpdate asked;
  private final WriteContext context;

  public UpdateTrial(UpdateStatement statement, WriteContext context) {
    this.asked = new ParsedUpdate(statement, context);
    this.context = context;
  }

  /** The number of documents in a snapshot that it would change. */
  public long modified(ReadView view) {
    ParsedUpdate change = asked.in(view);
    return context
        .queries()
        .countFound(
            change.query(), found -> change.apply(found) != found, view, context.operation());
  }
}
