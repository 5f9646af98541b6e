// SPDX-License-Identifier: Apache-2.0
package io.tapdb.tools.migrate.verify;

import io.tapdb.tools.migrate.move.Route;
import io.tapdb.tools.migrate.state.Ledger;
import java.util.Set;

/**
 * The databases that only the target had when its move began. They are no difference, as long as
 * the origin has none of the same name.
 */
public record OwnDatabases(Route route, Ledger ledger) {
  /** Stores them, unless a process before this one has. Version 0.7.0 stores none. */
  public void note() {
    if (ledger.ownDatabases().isEmpty()) {
      ledger.storeOwnDatabases(names());
    }
  }

  /** Those that still only the target has. */
  public Set<String> names() {
    Set<String> names = route.atTarget().databases();
    names.removeAll(route.atOrigin().databases());
    // a copy that is left of a database which the origin has dropped is not the target's own
    ledger
        .ownDatabases()
        .ifPresentOrElse(
            names::retainAll, () -> ledger.copies().forEach(each -> names.remove(each.database())));
    return names;
  }
}
