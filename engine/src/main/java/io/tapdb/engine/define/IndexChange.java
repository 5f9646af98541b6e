// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.define;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.index.KeyPatterns;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The field {@code index} of {@code collMod}: which index, and what changes; the rest is missing.
 */
record IndexChange(
    Value name, Value keyPattern, Value expiry, Value hidden, Value unique, Value prepareUnique) {
  private static final String EXPIRY = "expireAfterSeconds";
  private static final String HIDDEN = "hidden";
  private static final Set<String> FIELDS =
      Set.of(
          "name", "keyPattern", EXPIRY, HIDDEN, UniqueConversion.UNIQUE, UniqueConversion.PREPARE);

  IndexChange {
    if (name.isMissing() == keyPattern.isMissing()) {
      throw invalid("collMod.index must name the index either by 'name' or by 'keyPattern'");
    }
    if (Stream.of(expiry, hidden, unique, prepareUnique).allMatch(Value::isMissing)) {
      throw invalid(
          "collMod.index has no expireAfterSeconds or hidden field, nor unique or prepareUnique");
    }
  }

  static IndexChange parse(Value option) {
    OptionFields fields = OptionFields.of("collMod.index", option, FIELDS);
    return new IndexChange(
        fields.optional("name", OptionType.STRING),
        fields.optional("keyPattern", OptionType.OBJECT),
        fields.optional(EXPIRY, OptionType.NUMBER),
        fields.optional(HIDDEN, OptionType.FLAG),
        fields.optional(UniqueConversion.UNIQUE, OptionType.FLAG),
        fields.optional(UniqueConversion.PREPARE, OptionType.FLAG));
  }

  /** The index that is meant, which must be one that can change. */
  IndexEntry find(CollectionEntry collection) {
    IndexEntry found = name.isString() ? collection.index(name.string()) : byKey(collection);
    if (found == null) {
      throw new TapdbException(
          ErrorCode.INDEX_NOT_FOUND,
          "cannot find index "
              + (name.isString() ? name : keyPattern)
              + " for ns "
              + collection.namespace());
    }
    if (found.isId()) {
      throw new TapdbException(
          codeForIdIndex(collection),
          "the index on _id can be neither hidden nor make documents expire, and is always unique");
    }
    return found;
  }

  private ErrorCode codeForIdIndex(CollectionEntry collection) {
    if (collection.isClustered()) {
      return hidden.isMissing() ? ErrorCode.INDEX_NOT_FOUND : ErrorCode.CLUSTERED_INDEX_HIDDEN;
    }
    return hidden.isMissing() ? ErrorCode.INVALID_OPTIONS : ErrorCode.BAD_VALUE;
  }

  private IndexEntry byKey(CollectionEntry collection) {
    List<IndexEntry> indexes = collection.indexesOn(keyPattern.doc());
    if (indexes.size() > 1) {
      throw new TapdbException(
          ErrorCode.AMBIGUOUS_INDEX_KEY_PATTERN,
          "index keyPattern "
              + keyPattern
              + " matches "
              + indexes.size()
              + " indexes, must use index name. Conflicting indexes: "
              + indexes.get(0).name()
              + ", "
              + indexes.get(1).name());
    }
    return indexes.isEmpty() ? null : indexes.getFirst();
  }

  /**
   * The new specification of the index, for {@link UniqueConversion} to complete.
   *
   * @param answer receives the old and new values
   */
  Doc apply(IndexEntry index, DocWriter answer) {
    Doc spec = index.spec().without(UniqueConversion.PREPARE);
    if (!expiry.isMissing()) {
      int seconds = seconds(index);
      answer.put("expireAfterSeconds_old", spec.get(EXPIRY)).put("expireAfterSeconds_new", seconds);
      spec = new DocWriter().copyAllBut(spec, EXPIRY).put(EXPIRY, seconds).build();
    }
    if (!hidden.isMissing()) {
      answer.put("hidden_old", index.hidden()).put("hidden_new", KeyPatterns.isSet(hidden));
      spec = new DocWriter().copyAllBut(spec, HIDDEN).put(HIDDEN, hidden).build();
    }
    return IndexSpecs.checkSecondary(spec, false);
  }

  /** Neither NaN nor a negative fraction is taken for 0, by which everything would expire. */
  private int seconds(IndexEntry index) {
    if (!(Numbers.toDouble(expiry) >= 0)) {
      throw invalid("'" + EXPIRY + "' must be 0 or more, not " + expiry);
    }
    if (index.keyPattern().size() != 1) {
      throw invalid("TTL indexes are single-field indexes; this one is on " + index.keyPattern());
    }
    return Math.clamp(Numbers.toOption(expiry), 0, Integer.MAX_VALUE);
  }

  private static TapdbException invalid(String message) {
    return new TapdbException(ErrorCode.INVALID_OPTIONS, message);
  }
}
