// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.cluster;

import io.tapdb.document.bson.Doc;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.IdleOptions;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.define.StoredDefinitions;
import io.tapdb.engine.write.PlanBuilder;
import java.util.List;
import java.util.UUID;

/**
 * Finished indexes that a collection has at the origin, and the steps by which a replica gets them.
 *
 * @param specs their specifications
 */
public record WantedIndexes(UUID collection, List<Doc> specs) {
  /** Refuses new duplicates only, so it is set once all documents have their keys. */
  private static final String PREPARE = "prepareUnique";

  /** The options that {@code collMod} changes without a look at the keys. */
  private static final String[] ADJUSTABLE = {"hidden", "expireAfterSeconds", PREPARE};

  /** Those, and the one that it sets after a look. */
  private static final String[] WITHOUT_EFFECT_ON_KEYS = {
    "hidden", "expireAfterSeconds", PREPARE, "unique"
  };

  /** The names of the indexes. */
  public List<String> names() {
    return specs.stream().map(WantedIndexes::name).toList();
  }

  /** Whether the collection has them all, finished and as specified. */
  boolean areIn(CollectionEntry present) {
    return specs.stream()
        .allMatch(
            spec -> {
              IndexEntry index = present.index(name(spec));
              return index != null && !index.building() && index.spec().sameBytes(spec);
            });
  }

  /**
   * Plans the next steps for a collection that has all its documents.
   *
   * @return whether indexes have to be built; this is then called again afterwards
   */
  public boolean plan(PlanBuilder plan) {
    if (present(plan) == null) {
      return false;
    }
    dropDifferent(plan);
    List<Doc> missing =
        specs.stream()
            .filter(spec -> present(plan).index(name(spec)) == null)
            .map(WantedIndexes::forCopying)
            .toList();
    DefinitionSteps.beginIndexes(plan, present(plan), missing);
    boolean builds = false;
    for (Doc spec : specs) {
      IndexEntry index = present(plan).index(name(spec));
      builds |= index.building();
      if (!index.building() && !index.spec().sameBytes(spec)) {
        DefinitionSteps.modify(plan, present(plan), null, spec);
      }
    }
    return builds;
  }

  /** Removes what could refuse the documents of the origin while they are copied or compared. */
  void prepareCopying(PlanBuilder plan) {
    dropDifferent(plan);
    for (Doc spec : specs) {
      IndexEntry index = present(plan).index(name(spec));
      if (index != null && index.spec().has(PREPARE)) {
        DefinitionSteps.modify(plan, present(plan), null, forCopying(spec));
      }
    }
  }

  /** Gives them to a collection that the same plan has created. */
  void addToNew(PlanBuilder plan) {
    specs.forEach(spec -> DefinitionSteps.addIndex(plan, present(plan), forCopying(spec)));
  }

  private void dropDifferent(PlanBuilder plan) {
    CollectionEntry present = present(plan);
    for (String name : names()) {
      // a clustered collection can give the index on _id any name
      OriginChecks.require(present.index(name) == null || !present.index(name).isId(), "indexes");
    }
    List<String> different =
        specs.stream()
            .filter(spec -> isDifferent(present.index(name(spec)), spec))
            .map(WantedIndexes::name)
            .toList();
    DefinitionSteps.dropIndexes(plan, present, different);
  }

  private static boolean isDifferent(IndexEntry index, Doc spec) {
    return index != null
        && !IdleOptions.bare(index.spec())
            .without(ADJUSTABLE)
            .sameBytes(IdleOptions.bare(spec).without(ADJUSTABLE));
  }

  /** Whether an index can get that specification and keep its keys. */
  static boolean hasKeysOf(IndexEntry index, Doc spec) {
    return StoredDefinitions.hasFieldsOf(
        IdleOptions.bare(spec).without(WITHOUT_EFFECT_ON_KEYS),
        IdleOptions.bare(index.spec()).without(WITHOUT_EFFECT_ON_KEYS));
  }

  private CollectionEntry present(PlanBuilder plan) {
    return plan.catalog().find(collection);
  }

  static String name(Doc spec) {
    return spec.get("name").string();
  }

  private static Doc forCopying(Doc spec) {
    return spec.without(PREPARE);
  }
}
