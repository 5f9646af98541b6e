// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.write;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.catalog.Catalog;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.Retention;
import io.tapdb.engine.catalog.WriteBlock;
import io.tapdb.engine.link.LinkOptions;

/** Decides who may write what. Every step of every plan passes here. */
final class AuthorRules {
  private AuthorRules() {}

  /**
   * Checks a change of a document.
   *
   * @param before null for a new document
   * @param after null for a delete
   * @throws TapdbException if the author may not make it
   */
  static void checkDocument(
      Author author,
      WriteBlock block,
      Catalog catalog,
      CollectionEntry collection,
      Doc before,
      Doc after) {
    if (author != Author.LINK) {
      catalog.cluster().requireWritable(collection.namespace().database());
      block.requireWritable(collection.namespace().database());
    }
    if (author == Author.USER && !collection.options().isEmpty()) {
      checkWritable(collection);
      Retention.checkUser(collection, before, after);
    }
  }

  private static void checkWritable(CollectionEntry collection) {
    if (LinkOptions.isMirror(collection)) {
      throw blocked(
          collection,
          "is a mirror of "
              + LinkOptions.of(collection).getFirst().from().address()
              + "; write there, or make it an ordinary collection with collMod {mirror: null}");
    }
    if (collection.options().has(LinkOptions.WRITABLE)) {
      throw blocked(
          collection, "is written only by its sources; collMod {writable: true} changes that");
    }
  }

  private static TapdbException blocked(CollectionEntry collection, String why) {
    return new TapdbException(
        ErrorCode.USER_WRITES_BLOCKED,
        "User writes blocked: " + collection.namespace() + " " + why);
  }

  /**
   * Checks a DDL operation.
   *
   * @throws TapdbException if the author may not make it
   */
  static void checkDefinition(
      Author author, WriteBlock block, Catalog catalog, String database, Doc command) {
    // indexes and options of a mirror are its own, and so are the index builds of a replica
    String name = command.firstName();
    if (author == Author.LINK
        || name.equals("commitIndexBuild")
        || name.equals("abortIndexBuild")) {
      return;
    }
    catalog.cluster().requireWritable(database);
    if (!dropsLeftover(database, command)) {
      block.requireWritable(database);
    }
    if (name.equals("renameCollection")) {
      String target = Namespace.parse(command.get("to").string()).database();
      catalog.cluster().requireWritable(target);
      block.requireWritable(target);
    }
  }

  /** Whether it drops the hidden collection of an output or a clone that has failed. */
  private static boolean dropsLeftover(String database, Doc command) {
    if (!command.firstName().equals("drop")) {
      return false;
    }
    Namespace dropped = new Namespace(database, command.get("drop").string());
    return dropped.isUnfinishedOutput() || dropped.isUnfinishedClone();
  }
}
