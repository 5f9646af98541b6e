// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.rollback;

import io.tapdb.shell.cli.Connection;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The options that choose among the rollback files of a data directory. */
final class Selection {
  @Option(
      names = "--dbpath",
      paramLabel = "DIR",
      required = true,
      description = "data directory of the member that rolled back; it may be running")
  private Path dbpath;

  @Option(
      names = "--ns",
      paramLabel = "DB[.COLL]",
      description = "only this database or collection")
  private String namespace;

  @Option(names = "--id", paramLabel = "ID", description = "only this rollback, as list names it")
  private String id;

  /** Work on the files of one rollback and collection. */
  @FunctionalInterface
  interface Work {
    /** Returns whether it succeeded completely. */
    boolean on(SavedRollback saved, String namespace) throws IOException;
  }

  /**
   * Does some work on each chosen file, oldest first. One that cannot be read is reported, and does
   * not stop the others.
   *
   * @return the exit code
   */
  int forEach(Work work) {
    if (!Files.isDirectory(dbpath)) {
      return Connection.failed("there is no directory " + dbpath);
    }
    int code = 0;
    boolean any = false;
    try {
      for (SavedRollback saved : SavedRollback.in(dbpath)) {
        try {
          if ((id == null || id.equals(saved.id())) && isChosen(saved.namespace())) {
            any = true;
            code = work.on(saved, saved.namespace()) ? code : Connection.FAILED;
          }
        } catch (IOException unreadable) {
          code = failed(unreadable);
        }
      }
    } catch (IOException unreadable) {
      return failed(unreadable);
    }
    return any || code != 0 ? code : nothingFound();
  }

  private int nothingFound() {
    if (id != null || namespace != null) {
      return Connection.failed(
          "no rollback file in " + dbpath + " matches; tapdb rollback list shows all");
    }
    System.err.println("There are no rollback files in " + dbpath);
    return 0;
  }

  private boolean isChosen(String name) {
    return namespace == null
        || name.equals(namespace)
        || (namespace.indexOf('.') < 0 && name.startsWith(namespace + "."));
  }

  private static int failed(IOException failure) {
    return Connection.failed(
        failure instanceof AccessDeniedException
            ? "there is no permission to open " + failure.getMessage()
            : failure.getMessage());
  }
}
