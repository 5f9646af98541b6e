// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.catalog;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.engine.index.FieldValues;
import io.tapdb.engine.index.IndexField;
import io.tapdb.engine.index.IndexKeys;
import io.tapdb.engine.index.KeyMeter;
import io.tapdb.engine.index.OrdinaryKind;
import io.tapdb.engine.index.PartialFilter;
import io.tapdb.engine.store.Tables;
import java.util.List;

/**
 * One index of a collection in the catalog: its definition and its state.
 *
 * @param table the table of its keys
 * @param building whether it is still being built: writes maintain it, reads must not use it
 * @param multikey a bit per field: set if some document has an array on that path. An ordinary
 *     index also has the {@link FieldValues#NESTED} bits, which are set as well where nothing is
 *     known.
 */
public record IndexEntry(IndexDefinition definition, int table, boolean building, long multikey) {
  /** The name of the index that every collection has. */
  public static final String ID_NAME = "_id_";

  /** A finished or unfinished index of that validated specification. */
  public static IndexEntry of(Doc spec, int table, boolean building) {
    IndexDefinition definition = IndexDefinition.of(spec);
    return new IndexEntry(
        Tables.isSeriesOrder(table) ? definition.asSeriesOrder() : definition, table, building, 0);
  }

  /**
   * The keys of a document.
   *
   * @throws TapdbException when the document cannot be in this index
   */
  public IndexKeys keysOf(Doc document) {
    return keysOf(document, KeyMeter.NONE);
  }

  /** The same, with each key counted. */
  public IndexKeys keysOf(Doc document, KeyMeter meter) {
    PartialFilter partial = definition.partial();
    if (partial != null && !partial.matches(document, meter)) {
      return IndexKeys.NONE;
    }
    return definition.keys().of(document, meter);
  }

  /** Whether both versions certainly have the same keys, decided without computing them. */
  public boolean hasSameKeys(Doc before, Doc after) {
    PartialFilter partial = definition.partial();
    return definition.keys().sameKeys(before, after)
        && (partial == null || partial.isSameFor(before, after));
  }

  /** Its name, which is unique in the collection. */
  public String name() {
    return definition.name();
  }

  /** Its specification as shown by {@code listIndexes}. */
  public Doc spec() {
    return definition.spec();
  }

  /** The values of a key, in order. */
  public List<IndexField> fields() {
    return definition.keys().fields();
  }

  /** The order of the strings in its keys. */
  public Collation collation() {
    return definition.collation();
  }

  /** Whether it holds only the documents that match a filter. */
  public boolean isPartial() {
    return definition.partial() != null;
  }

  public Doc keyPattern() {
    return spec().get("key").doc();
  }

  public boolean isId() {
    return name().equals(ID_NAME);
  }

  /** Whether it is the stored order of a time series collection, which clients do not see. */
  public boolean isSeriesOrder() {
    return Tables.isSeriesOrder(table);
  }

  /** Whether it is only a name for that order, and has no keys. */
  public boolean isAlias() {
    return definition.isAlias();
  }

  IndexEntry asAliasIf(boolean isAlias) {
    return isAlias ? new IndexEntry(definition.asAlias(), table, building, multikey) : this;
  }

  /** Whether two documents may not share a key. */
  public boolean unique() {
    return definition.unique();
  }

  /** Whether documents without any of the fields are left out. */
  public boolean sparse() {
    return definition.sparse();
  }

  /**
   * Whether queries must not use it, although it is maintained and its constraints are enforced.
   */
  public boolean hidden() {
    return definition.hidden();
  }

  /** Seconds after which documents expire, or -1 if they do not. */
  public long expireAfterSeconds() {
    Value seconds = spec().get("expireAfterSeconds");
    return seconds.isNumber() ? Numbers.toLong(seconds) : -1;
  }

  public boolean isMultikey() {
    return multikey != 0;
  }

  public boolean isMultikey(int field) {
    return (multikey & 1L << field) != 0;
  }

  /**
   * Whether a document may have more than one array on the path of this field (also true if that is
   * not known).
   */
  public boolean mayNestArrays(int field) {
    return isMultikey(field) && (flatFields() & 1L << field) == 0;
  }

  /** Whether it knows of all the arrays that a document with these keys has. */
  public boolean knowsArraysOf(IndexKeys keys) {
    return !hasNestedBits() || (keys.multikey() & ~multikey) == 0;
  }

  private boolean hasNestedBits() {
    return definition.kind() instanceof OrdinaryKind && !isSeriesOrder();
  }

  /** The multikey bits without the nested ones. */
  private long arrayFields() {
    return hasNestedBits() ? multikey & ((1L << FieldValues.NESTED) - 1) : multikey;
  }

  /** A bit for each multikey field that is known to have no second array on its path. */
  long flatFields() {
    return hasNestedBits() ? arrayFields() & ~(multikey >>> FieldValues.NESTED) : 0;
  }

  /** The same index where arrays may nest in all multikey fields but these. */
  IndexEntry flatOnlyIn(long fields) {
    return withMultikey((flatFields() & ~fields) << FieldValues.NESTED);
  }

  /**
   * The index as one query sees it, such as a wildcard index for one path. Only for reading.
   *
   * @param seen the fields of its keys under other names
   * @param bits the multikey bits of those fields
   */
  public IndexEntry seenAs(List<IndexField> seen, long bits) {
    return new IndexEntry(definition.withFields(seen), table, building, bits).flatOnlyIn(0);
  }

  IndexEntry withMultikey(long bits) {
    return new IndexEntry(definition, table, building, multikey | bits);
  }

  IndexEntry finished() {
    return new IndexEntry(definition, table, false, multikey);
  }

  IndexEntry withSpec(Doc changed) {
    return new IndexEntry(IndexDefinition.of(changed), table, building, multikey)
        .asAliasIf(isAlias());
  }

  Doc encode() {
    return IdleOptions.setAside(
        new DocWriter()
            .put("spec", spec())
            .put("table", table)
            .put("building", building)
            .put("multikey", arrayFields())
            .put("flat", flatFields() == 0 ? Value.MISSING : Value.of(flatFields()))
            .put("alias", isAlias() ? Value.TRUE : Value.MISSING)
            .build());
  }

  static IndexEntry decode(Doc stored) {
    Doc row = IdleOptions.putBack(stored);
    IndexEntry index =
        of(row.get("spec").doc(), row.get("table").int32(), row.get("building").bool());
    long flat = row.has("flat") ? row.get("flat").int64() : 0;
    return index
        .withMultikey(row.get("multikey").int64())
        .flatOnlyIn(flat)
        .asAliasIf(row.has("alias"));
  }
}
