// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.catalog;

import java.util.Collection;
import java.util.List;
import java.util.UUID;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * The collections of a catalog, by all that they are looked up by. The maps are persistent: a
 * change copies one path of each and shares the rest.
 *
 * @param byTrait a collection is here once for each of its traits
 */
record CollectionMaps(
    PSortedMap<UUID, CollectionEntry> byUuid,
    PSortedMap<String, CollectionEntry> byName,
    PSortedMap<String, CollectionEntry> byTrait,
    CatalogCounts counts) {
  static final CollectionMaps EMPTY =
      new CollectionMaps(TreePMap.empty(), TreePMap.empty(), TreePMap.empty(), CatalogCounts.NONE);

  private static final List<Trait> TRAITS = List.of(Trait.values());

  /** Those with that trait, in order of their names. */
  Collection<CollectionEntry> having(Trait trait) {
    return byTrait.subMap(trait.name() + ".", trait.name() + "/").values();
  }

  /** Adds a collection whose name and UUID are not in use. */
  CollectionMaps plus(CollectionEntry collection) {
    String name = collection.namespace().toString();
    PSortedMap<String, CollectionEntry> traits = byTrait;
    for (Trait trait : TRAITS) {
      if (trait.isOf(collection)) {
        traits = traits.plus(trait.name() + "." + name, collection);
      }
    }
    return new CollectionMaps(
        byUuid.plus(collection.uuid(), collection),
        byName.plus(name, collection),
        traits,
        counts.plus(collection, 1));
  }

  CollectionMaps minus(CollectionEntry collection) {
    String name = collection.namespace().toString();
    PSortedMap<String, CollectionEntry> traits = byTrait;
    for (Trait trait : TRAITS) {
      if (trait.isOf(collection)) {
        traits = traits.minus(trait.name() + "." + name);
      }
    }
    return new CollectionMaps(
        byUuid.minus(collection.uuid()), byName.minus(name), traits, counts.plus(collection, -1));
  }
}
