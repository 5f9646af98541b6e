// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.store.io;

import io.tapdb.engine.store.StableStore;
import io.tapdb.engine.store.StableStoreContract;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;

/** A store on a file system without hard links, such as exFAT. */
class RocksWithoutLinksTest extends StableStoreContract {
  @TempDir Path directory;

  @Override
  protected StableStore open() throws IOException {
    return RocksStableStore.openWithoutLinks(directory.resolve("base"), 8 << 20);
  }

  @Override
  protected StableStore reopen() throws IOException {
    return open();
  }
}
