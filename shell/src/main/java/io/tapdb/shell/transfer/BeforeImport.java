// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.transfer;

import java.io.IOException;

/**
 * A source that drops or creates the collection just before the first document is imported.
 *
 * <p>If nothing in the file can be read, the collection is kept; an empty file empties it.
 */
final class BeforeImport implements DocumentSource {
  private final DocumentSource source;
  private final Runnable preparation;
  private boolean hasRun;
  private boolean rejected;

  BeforeImport(DocumentSource source, Runnable preparation) {
    this.source = source;
    this.preparation = preparation;
  }

  @Override
  public Entry next() throws IOException {
    Entry entry = source.next();
    if (entry != null && entry.document() == null) {
      rejected = true;
    } else if (!hasRun && (entry != null || !rejected)) {
      preparation.run();
      hasRun = true;
    }
    return entry;
  }

  /** Whether that has happened. */
  boolean hasRun() {
    return hasRun;
  }
}
