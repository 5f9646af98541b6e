// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.catalog;

import com.github.benmanes.caffeine.cache.Caffeine;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.engine.index.IndexField;
import io.tapdb.engine.index.IndexKeys;
import io.tapdb.engine.index.IndexKind;
import io.tapdb.engine.index.KeyMeter;
import io.tapdb.engine.index.KeyPatterns;
import io.tapdb.engine.index.KeySource;
import io.tapdb.engine.index.PartialFilter;
import io.tapdb.engine.index.SeriesKeys;
import io.tapdb.engine.index.SpecCost;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/**
 * The specification of an index with everything that is parsed from it, so that writes and queries
 * parse nothing.
 *
 * @param name unique in the collection
 * @param spec as shown by {@code listIndexes}: v, key, name and the given options
 * @param keys computes the keys of a document, whatever the partial filter says
 * @param partial the condition for being in the index, or null if there is none
 * @param collation orders the strings in its keys and in its partial filter
 * @param unique whether two documents may not share a key
 * @param refusesDuplicates whether writes may not add a key that is there: it is unique, or about
 *     to become so
 * @param sparse whether documents without any of the fields are left out
 * @param hidden whether queries must not use it, although it is maintained and enforced
 * @param parsedBytes its {@link SpecCost}
 */
public record IndexDefinition(
    String name,
    Doc spec,
    IndexKind kind,
    KeySource keys,
    PartialFilter partial,
    Collation collation,
    boolean unique,
    boolean refusesDuplicates,
    boolean sparse,
    boolean hidden,
    long parsedBytes) {

  /** The index on {@code _id} without a collation, which most collections share. */
  static final IndexDefinition PLAIN_ID =
      parse(
          new DocWriter()
              .put("v", 2)
              .open("key")
              .put("_id", 1)
              .close()
              .put("name", IndexEntry.ID_NAME)
              .build());

  /** The costly definitions that anybody holds. The lane finds those of its plans here. */
  private static final Set<IndexDefinition> COSTLY =
      Collections.newSetFromMap(
          Caffeine.newBuilder()
              .weakKeys()
              .executor(Runnable::run)
              .<IndexDefinition, Boolean>build()
              .asMap());

  private static final int COSTLY_BYTES = 256 << 10;

  /** The definition with that validated specification. */
  public static IndexDefinition of(Doc spec) {
    if (spec.sameBytes(PLAIN_ID.spec())) {
      return PLAIN_ID;
    }
    for (IndexDefinition each : COSTLY) {
      if (each.spec.sameBytes(spec)) {
        return each;
      }
    }
    IndexDefinition parsed = parse(spec);
    if (parsed.parsedBytes >= COSTLY_BYTES) {
      COSTLY.add(parsed);
    }
    return parsed;
  }

  private static IndexDefinition parse(Doc given) {
    Doc spec = given.detached();
    String name = spec.get("name").string();
    boolean isId = name.equals(IndexEntry.ID_NAME);
    IndexKind kind = IndexKinds.of(spec.get("key").doc());
    Value partial = spec.get(PartialFilter.OPTION);
    Collation collation = KeyPatterns.collationOf(spec);
    boolean unique = isId || KeyPatterns.isSet(spec, "unique");
    return new IndexDefinition(
        name,
        spec,
        kind,
        isId ? new IdKeys(collation) : kind.keys(spec),
        partial.isMissing() ? null : PartialFilter.of(partial, collation),
        collation,
        unique,
        unique || KeyPatterns.isSet(spec, "prepareUnique"),
        KeyPatterns.isSet(spec, "sparse"),
        KeyPatterns.isSet(spec, "hidden"),
        SpecCost.of(spec));
  }

  IndexDefinition withFields(List<IndexField> fields) {
    return withKeys(new Renamed(fields, keys));
  }

  IndexDefinition asSeriesOrder() {
    return withKeys(new SeriesKeys(keys.fields(), collation));
  }

  IndexDefinition asAlias() {
    return withKeys(new NoKeys(keys.fields()));
  }

  boolean isAlias() {
    return keys instanceof NoKeys;
  }

  private IndexDefinition withKeys(KeySource source) {
    return new IndexDefinition(
        name,
        spec,
        kind,
        source,
        partial,
        collation,
        unique,
        refusesDuplicates,
        sparse,
        hidden,
        parsedBytes);
  }

  private record NoKeys(List<IndexField> fields) implements KeySource {
    @Override
    public IndexKeys of(Doc document, KeyMeter meter) {
      return IndexKeys.NONE;
    }
  }

  private record Renamed(List<IndexField> fields, KeySource source) implements KeySource {
    @Override
    public IndexKeys of(Doc document, KeyMeter meter) {
      return source.of(document, meter);
    }
  }

  /** The {@code _id} is one key, whatever it contains. */
  private record IdKeys(Collation collation) implements KeySource {
    private static final List<IndexField> FIELDS = List.of(IndexField.of("_id", Value.of(1)));

    @Override
    public List<IndexField> fields() {
      return FIELDS;
    }

    @Override
    public IndexKeys of(Doc document, KeyMeter meter) {
      IndexKeys.Builder keys = new IndexKeys.Builder(FIELDS, collation, meter);
      keys.add(document.get("_id"));
      return keys.build(0);
    }
  }
}
