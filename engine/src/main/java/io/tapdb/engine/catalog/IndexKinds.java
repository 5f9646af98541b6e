// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.catalog;

import io.tapdb.document.bson.Doc;
import io.tapdb.engine.index.HashedKind;
import io.tapdb.engine.index.IndexKind;
import io.tapdb.engine.index.KeyPatterns;
import io.tapdb.engine.index.OrdinaryKind;
import io.tapdb.engine.index.WildcardKind;
import io.tapdb.engine.index.geo.PlaneKind;
import io.tapdb.engine.index.geo.SphereKind;
import io.tapdb.engine.index.text.TextKind;
import java.util.List;

/** The kinds of indexes that exist. */
public final class IndexKinds {
  private static final IndexKind ORDINARY = new OrdinaryKind();

  private static final List<IndexKind> ALL =
      List.of(
          ORDINARY,
          new HashedKind(),
          new WildcardKind(),
          new TextKind(),
          new SphereKind(),
          new PlaneKind());

  private IndexKinds() {}

  /**
   * The kind that a key pattern asks for.
   *
   * @throws TapdbException when it asks for several
   */
  public static IndexKind of(Doc keyPattern) {
    List<IndexKind> asked = ALL.stream().filter(kind -> kind.claims(keyPattern)).toList();
    if (asked.size() > 1) {
      throw KeyPatterns.refused(
          "Can't use more than one index plugin for a single index: "
              + asked.get(0).name()
              + " and "
              + asked.get(1).name());
    }
    return asked.isEmpty() ? ORDINARY : asked.getFirst();
  }

  /** The kind that has an option of that name, or null. */
  public static IndexKind withOption(String option) {
    return ALL.stream().filter(kind -> kind.options().contains(option)).findFirst().orElse(null);
  }
}
