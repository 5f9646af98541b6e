// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.define;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.collation.Collation;
import io.tapdb.engine.catalog.Catalog;
import io.tapdb.engine.catalog.CollectionEntry;
import java.util.HashSet;
import java.util.Set;

/**
 * Checks definitions that another set has stored, before this one stores them unchanged. Readers of
 * the catalog rely on the form that the commands of users give them, so each has to pass the same
 * checks and come out as it went in. All methods throw {@link TapdbException} otherwise.
 */
public record StoredDefinitions(DefinitionParser parser) {
  /** Checks the options of a collection. */
  public void checkCollection(Doc options) {
    // the rules about names do not apply: a hidden collection has the options of its successor
    Namespace anywhere = new Namespace("any", "any");
    requireStored(
        options, CollectionOptions.check(LinkChecks.normalized(anywhere, options, parser)));
    parser.checkValidator(options);
  }

  /** Checks the options of a view. */
  public void checkView(Namespace view, Doc options) {
    requireStored(options, ViewOptions.check(view, options));
    parser.checkView(options);
  }

  /** Checks the specification of an index other than the one on {@code _id}. */
  public void checkIndex(Doc spec) {
    Doc stored = IndexCollations.inherit(IndexSpecs.checkSecondary(spec, false), Collation.SIMPLE);

    requireStored(withoutRepeats(spec, stored), stored);
  }

  /** Versions up to 0.6.0 have stored an option twice if it was given twice. */
  private static Doc withoutRepeats(Doc spec, Doc stored) {
    DocWriter once = new DocWriter();
    Set<String> seen = new HashSet<>();
    FieldCursor field = spec.fields();
    while (field.next()) {
      if (!field.value().sameBytes(stored.get(field.name())) || seen.add(field.name())) {
        once.copy(field);
      }
    }
    return once.build();
  }

  /** Checks that all views of a database can be read after one of them has been defined. */
  public static void checkViews(Catalog after, Namespace defined) {
    ViewGraph.check(after, defined);
  }

  /** Checks that a collection can have that many more indexes. */
  public static void checkRoom(CollectionEntry collection, int more) {
    CreateIndexes.checkRoom(collection, more);
  }

  /** Whether a document has the fields of a stored one and no others, in any order. */
  public static boolean hasFieldsOf(Doc given, Doc stored) {
    FieldCursor field = stored.fields();
    while (field.next()) {
      if (!field.value().sameBytes(given.get(field.name()))) {
        return false;
      }
    }
    return given.size() == stored.size();
  }

  private static void requireStored(Doc given, Doc stored) {
    if (!hasFieldsOf(given, stored)) {
      throw new TapdbException(
          ErrorCode.INVALID_OPTIONS,
          "this version would store the definition " + given + " as " + stored);
    }
  }
}
