// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.request;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.document.filter.Filters;
import io.tapdb.engine.catalog.Catalog;
import io.tapdb.engine.catalog.CollectionEntry;

/**
 * A query requested by a client.
 *
 * @param namespace the collection
 * @param filter the condition
 * @param sort the sort pattern, empty for any order
 * @param projection the fields to return, empty for all
 * @param hint the index to use, by name or key pattern, or a missing value
 * @param skip how many documents to skip
 * @param limit maximum number of documents, 0 for all
 * @param let variables for expressions
 * @param options further options
 */
public record FindRequest(
    Namespace namespace,
    Doc filter,
    Doc sort,
    Doc projection,
    Value hint,
    long skip,
    long limit,
    Doc let,
    Options options) {

  /**
   * Options for running a query.
   *
   * @param allowDiskUse whether sorts may spill to disk
   * @param tailable whether the cursor stays open at the end
   * @param allowScan whether a collection scan is allowed
   * @param sortBytes memory limit of a sort
   * @param joinBytes memory limit of the hash tables of joins, which a query can do without
   * @param at the state of the data to read
   * @param keys options about index keys and record ids
   * @param collation how strings are compared; null for the default of the collection
   * @param settings those for the shape of the whole request
   * @param columns whether long scans of a read may use columns
   */
  public record Options(
      boolean allowDiskUse,
      boolean tailable,
      boolean allowScan,
      long sortBytes,
      long joinBytes,
      ReadAt at,
      KeyRequest keys,
      Collation collation,
      QuerySettings settings,
      boolean columns) {
    /** Options for a read of the newest state. */
    public Options(boolean allowDiskUse, boolean tailable, boolean allowScan, long sortBytes) {
      this(
          allowDiskUse,
          tailable,
          allowScan,
          sortBytes,
          sortBytes,
          ReadAt.NEWEST,
          KeyRequest.NONE,
          null,
          QuerySettings.NONE,
          false);
    }

    public Options withJoinBytes(long other) {
      return new Options(
          allowDiskUse,
          tailable,
          allowScan,
          sortBytes,
          other,
          at,
          keys,
          collation,
          settings,
          columns);
    }

    public Options withColumns(boolean other) {
      return new Options(
          allowDiskUse,
          tailable,
          allowScan,
          sortBytes,
          joinBytes,
          at,
          keys,
          collation,
          settings,
          other);
    }

    public Options withAt(ReadAt other) {
      return new Options(
          allowDiskUse,
          tailable,
          allowScan,
          sortBytes,
          joinBytes,
          other,
          keys,
          collation,
          settings,
          columns);
    }

    public Options withKeys(KeyRequest other) {
      return new Options(
          allowDiskUse,
          tailable,
          allowScan,
          sortBytes,
          joinBytes,
          at,
          other,
          collation,
          settings,
          columns);
    }

    public Options withCollation(Collation other) {
      return new Options(
          allowDiskUse,
          tailable,
          allowScan,
          sortBytes,
          joinBytes,
          at,
          keys,
          other,
          settings,
          columns);
    }

    Options withSettings(QuerySettings other) {
      return other == settings
          ? this
          : new Options(
              allowDiskUse,
              tailable,
              allowScan,
              sortBytes,
              joinBytes,
              at,
              keys,
              collation,
              other,
              columns);
    }

    /**
     * These options with the default collation of a collection, unless they have their own.
     *
     * @param collection null if it does not exist
     * @return the same object if that changes nothing
     */
    public Options inheriting(CollectionEntry collection) {
      return collation != null || collection == null || collection.collation().isSimple()
          ? this
          : withCollation(collection.collation());
    }

    /** The collation that applies once the default has been inherited. */
    public Collation effectiveCollation() {
      return collation == null ? Collation.SIMPLE : collation;
    }
  }

  /** A query for all matching documents, with defaults for everything else. */
  public static FindRequest of(Namespace namespace, Doc filter, Options options) {
    return new FindRequest(
        namespace, filter, Doc.EMPTY, Doc.EMPTY, Value.MISSING, 0, 0, Doc.EMPTY, options);
  }

  /** The request for one small document in which a node keeps a setting, by its {@code _id}. */
  public static FindRequest ofSetting(Namespace namespace, String id) {
    Doc filter = new DocWriter().put("_id", id).build();
    return of(namespace, filter, new Options(false, false, true, 1 << 16)).withWindow(0, 1);
  }

  /**
   * Whether it asks for one value of {@code _id} and nothing else: such a plan is never steered.
   */
  public boolean isById() {
    Value id = filter.get("_id");
    return !id.isMissing()
        && filter.size() == 1
        && id.type() != BsonTypes.REGEX
        && !Filters.isOperators(id);
  }

  public FindRequest withSettings(QuerySettings other) {
    return withOptions(options.withSettings(other));
  }

  public FindRequest withAt(ReadAt other) {
    return withOptions(options.withAt(other));
  }

  /** The request with a collation, or with null for the default of the collection. */
  public FindRequest withCollation(Collation other) {
    return withOptions(options.withCollation(other));
  }

  /** The request with the default collation of its collection; see {@link Options#inheriting}. */
  public FindRequest inheriting(Catalog catalog) {
    return withOptions(options.inheriting(catalog.find(namespace)));
  }

  private FindRequest withOptions(Options other) {
    return other == options
        ? this
        : new FindRequest(namespace, filter, sort, projection, hint, skip, limit, let, other);
  }

  public FindRequest withSort(Doc other) {
    return new FindRequest(namespace, filter, other, projection, hint, skip, limit, let, options);
  }

  public FindRequest withProjection(Doc other) {
    return new FindRequest(namespace, filter, sort, other, hint, skip, limit, let, options);
  }

  public FindRequest withHint(Value other) {
    return new FindRequest(namespace, filter, sort, projection, other, skip, limit, let, options);
  }

  public FindRequest withLet(Doc other) {
    return new FindRequest(namespace, filter, sort, projection, hint, skip, limit, other, options);
  }

  public FindRequest withWindow(long newSkip, long newLimit) {
    return new FindRequest(
        namespace, filter, sort, projection, hint, newSkip, newLimit, let, options);
  }
}
