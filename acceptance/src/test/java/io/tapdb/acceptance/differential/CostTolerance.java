// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.differential;

import io.tapdb.document.bson.FieldPath;
import io.tapdb.engine.index.WildcardKeys;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonNull;
import org.bson.BsonString;

/**
 * All the ways in which a request may cost more. Each quotes {@code
 * docs/reference/query-planner.md}, and has a bound beyond which it excuses nothing.
 */
record CostTolerance(String quote, Predicate<Excess> test) {
  /** Sends further requests to both servers. */
  interface Probe {
    long count(BsonDocument count);

    /** The definitions of all indexes. */
    List<BsonDocument> indexes();

    /** How many documents all collections have. */
    long documents();

    /** The most that TapDB has examined for an earlier request of the shape; 0 without one. */
    long costliestOfShape();

    Cost costOnNode(BsonDocument request);

    Cost costOnMongodWithoutCache(BsonDocument request);

    boolean costsTooMuch(BsonDocument request);

    boolean costsTooMuchWithoutCache(BsonDocument request);
  }

  /** A request that costs too much. */
  record Excess(Query query, Cost mongod, Cost tapdb, Probe probe) {}

  static final List<CostTolerance> ALL =
      List.of(
          new CostTolerance(
              "A key does not tell null from a missing field", CostTolerance::readsNulls),
          new CostTolerance(
              "A partial index for null also holds", CostTolerance::testsForUndefined),
          new CostTolerance(
              "An index with a collation serves no pattern",
              inOnePass(CostTolerance::readsAllStrings)),
          new CostTolerance("Nor does it cover", CostTolerance::lacksTypesOfNumbers),
          new CostTolerance(
              "A list of values gives an order only", inOnePass(CostTolerance::mergesAnywhere)),
          new CostTolerance("MongoDB may keep a cached plan", CostTolerance::keepsPartialIndex),
          new CostTolerance("Which match comes first is luck", CostTolerance::isUnlucky),
          new CostTolerance("It is luck too if a limit falls", CostTolerance::meetsMatchesLater),
          new CostTolerance(
              "A wildcard index notes the paths with arrays in 64 bits",
              inOnePass(CostTolerance::sharesBitOfArrays)),
          new CostTolerance(
              "A join uses a partial, sparse or wildcard index", CostTolerance::hashesLater),
          new CostTolerance("An index that serves only the sort", CostTolerance::sortsFromTable),
          new CostTolerance("A `$limit` behind `$unwind`", CostTolerance::sortsBeforeUnwinding),
          new CostTolerance("A trusted plan is kept", CostTolerance::trustsCachedPlan),
          new CostTolerance(
              "A sparse index on a field of the documents in an array",
              inOnePass(CostTolerance::sortsBySparse)),
          new CostTolerance(
              "In `$expr`, `$lte` also matches a missing field",
              inOnePass(CostTolerance::missesMissing)),
          new CostTolerance(
              "so TapDB uses no sparse index", inOnePass(CostTolerance::missesBySparse)),
          new CostTolerance(
              "Different values can have the same key", inOnePass(CostTolerance::jumpsBlindly)));

  /** The most keys that a document has in an index with an array. */
  private static final int MAX_ELEMENTS = 4;

  /** A trusted plan may do its usual work, and waste four times as much. */
  private static final int TRUSTED_FACTOR = 5;

  private static final Pattern OF_WILDCARD = Pattern.compile("\\$_path: 1, ([\\w.]+):");
  private static final Pattern INCOMPLETE =
      Pattern.compile("\\$\\*\\*|sparse: true|partialFilterExpression");
  private static final List<String> ARRAYS = List.of("tags", "scores", "items", "mixed");

  private static final Pattern INDEXED = Pattern.compile("([\\w.]+): -?1");

  static Optional<String> covering(Excess excess) {
    return ALL.stream()
        .filter(each -> each.test.test(excess))
        .map(CostTolerance::quote)
        .findFirst();
  }

  /** The bound where TapDB lacks a plan: a key and a document for each document that there is. */
  private static Predicate<Excess> inOnePass(Predicate<Excess> cause) {
    return excess -> excess.tapdb.examined() <= 2 * excess.probe.documents() && cause.test(excess);
  }

  /** MongoDB returns values from keys, and TapDB's excess is the matches with null in these. */
  private static boolean readsNulls(Excess excess) {
    Query query = excess.query;
    Cost mongod = excess.mongod;
    Cost tapdb = excess.tapdb;
    boolean skipsKeys = mongod.plan().contains("DISTINCT_SCAN");
    String returned = returned(query);
    List<BsonDocument> nulls =
        fieldsOf(mongod.plan()).stream()
            .filter(path -> mentions(returned, path))
            .flatMap(
                path ->
                    Stream.of("null", "[]", "{$exists: false}")
                        .map(value -> "{'" + path + "': " + value + "}"))
            .map(BsonDocument::parse)
            .toList();
    if (nulls.isEmpty()) {
      return false;
    }
    BsonArray both =
        new BsonArray(List.of(query.filter(), new BsonDocument("$or", new BsonArray(nulls))));
    long read =
        Math.min(
            tapdb.documents(),
            excess.probe.count(query.as("count", "query", new BsonDocument("$and", both))));
    if (tapdb.keys() == 0) {
      // a scan of the collection has cost less than those keys and documents
      return read > 0 && tapdb.documents() <= mongod.keys() + read;
    }
    return new Cost(
            Math.max(0, tapdb.keys() - (skipsKeys ? MAX_ELEMENTS * read : 0)),
            tapdb.documents() - read,
            tapdb.sorts(),
            tapdb.plan())
        .excessOver(mongod)
        .isEmpty();
  }

  /** The text of the parts of a request that name the fields of its results. */
  private static String returned(Query query) {
    return Stream.concat(
            Stream.of("key", "projection")
                .filter(query.request()::containsKey)
                .map(query.request()::get),
            query.stages().stream()
                .filter(stage -> !stage.containsKey("$match") && !stage.containsKey("$sort")))
        .map(Values::text)
        .collect(Collectors.joining(" "));
  }

  /** MongoDB has used a wildcard index for a path that TapDB cannot tell from one with arrays. */
  private static boolean sharesBitOfArrays(Excess excess) {
    return OF_WILDCARD
        .matcher(excess.mongod.plan())
        .results()
        .map(found -> FieldPath.of(found.group(1)))
        .anyMatch(
            path ->
                ARRAYS.stream()
                    .filter(array -> !array.equals(path.first()))
                    .anyMatch(array -> shareBit(path, FieldPath.of(array))));
  }

  /** MongoDB has used a wildcard index for the path of such a comparison. */
  private static boolean missesMissing(Excess excess) {
    String request = Values.text(excess.query.request());
    return OF_WILDCARD
        .matcher(excess.mongod.plan())
        .results()
        .anyMatch(found -> request.contains("$lte: [\"$" + found.group(1) + "\""));
  }

  /** MongoDB has read one sparse index for such a condition, and that lacks some matches. */
  private static boolean missesBySparse(Excess excess) {
    Query query = excess.query;
    BsonArray conditions = new BsonArray(List.of(query.filter()));
    fieldsOf(excess.mongod.plan())
        .forEach(path -> conditions.add(BsonDocument.parse("{'" + path + "': {$exists: false}}")));
    return excess.mongod.scans().size() == 1
        && Values.text(query.filter()).contains("$gt: MinKey")
        && indexesOfMongod(excess).anyMatch(index -> index.containsKey("sparse"))
        && excess.probe.count(query.as("count", "query", new BsonDocument("$and", conditions))) > 0;
  }

  static boolean shareBit(FieldPath one, FieldPath other) {
    return LongStream.range(0, Long.SIZE)
        .anyMatch(
            bit ->
                WildcardKeys.mayHaveArray(1L << bit, one, one.size())
                    && WildcardKeys.mayHaveArray(1L << bit, other, 1));
  }

  /** MongoDB has read a collection once for a hash table, and TapDB has read an index first. */
  private static boolean hashesLater(Excess excess) {
    Cost mongod = excess.mongod;
    long hashed = mongod.documents() - mongod.keys();
    long keys = excess.tapdb.keys() - mongod.keys();
    // the keys of a plan that gave way to a scan count as those of a trial, its documents do not
    long throughIndex = joinsByIncompleteIndex(excess) ? Math.max(keys, hashed) : keys;
    return joins(excess.query)
        && throughIndex > 0
        && throughIndex <= 2 * hashed
        && new Cost(mongod.keys(), excess.tapdb.documents() - throughIndex, false, "")
            .excessOver(mongod)
            .isEmpty();
  }

  /** TapDB has left an index for a hash table, and examined no more than the bound allows. */
  private static boolean sortsFromTable(Excess excess) {
    Cost tapdb = excess.tapdb;
    return joins(excess.query)
        && tapdb.keys() <= excess.mongod.keys()
        && tapdb.documents() > tapdb.keys()
        && isOnlySort(excess);
  }

  /** TapDB has sorted for a limit that MongoDB reached with fewer documents than rows. */
  private static boolean sortsBeforeUnwinding(Excess excess) {
    return isOnlySort(excess)
        && excess.query.stages().stream()
            .dropWhile(stage -> !stage.containsKey("$unwind"))
            .anyMatch(stage -> stage.containsKey("$limit"));
  }

  private static boolean isOnlySort(Excess excess) {
    Cost tapdb = excess.tapdb;
    return new Cost(tapdb.keys(), tapdb.documents(), false, "").excessOver(excess.mongod).isEmpty();
  }

  private static boolean joinsByIncompleteIndex(Excess excess) {
    String request = Values.text(excess.query.request());
    return excess.probe.indexes().stream()
        .filter(index -> INCOMPLETE.matcher(Values.text(index)).find())
        .map(index -> index.getDocument("key"))
        .anyMatch(key -> request.contains("foreignField: \"" + key.getFirstKey() + "\""));
  }

  private static boolean sortsBySparse(Excess excess) {
    return excess.tapdb.sorts()
        && !excess.mongod.sorts()
        && excess.mongod.plan().contains("items.")
        && indexesOfMongod(excess).anyMatch(index -> index.containsKey("sparse"))
        && excess.query.stages().stream()
            .anyMatch(stage -> stage.containsKey("$sort") && Values.text(stage).contains("items."));
  }

  /** MongoDB has jumped over equal hashes, or over strings that only the index takes for equal. */
  private static boolean jumpsBlindly(Excess excess) {
    String plan = excess.mongod.plan();
    BsonDocument request = excess.query.request();
    return plan.startsWith("DISTINCT_SCAN")
        && request.get("key") instanceof BsonString key
        && (plan.contains(key.getValue() + ": \"hashed\"")
            || (!request.containsKey("collation")
                && indexesOfMongod(excess).anyMatch(index -> index.containsKey("collation"))));
  }

  /** TapDB has read the document of each key of a partial index whose filter asks for null. */
  private static boolean testsForUndefined(Excess excess) {
    Cost tapdb = excess.tapdb;
    return tapdb.documents() <= tapdb.keys()
        && tapdb.keys() <= excess.mongod.keys()
        && indexesOfMongod(excess)
            .map(index -> index.getDocument("partialFilterExpression", new BsonDocument()))
            .anyMatch(filter -> filter.containsValue(BsonNull.VALUE));
  }

  /** TapDB has read the document of each key of the index with a collation that MongoDB reads. */
  private static boolean lacksTypesOfNumbers(Excess excess) {
    Cost tapdb = excess.tapdb;
    return excess.mongod.documents() == 0
        && tapdb.documents() <= tapdb.keys()
        && tapdb.scans().equals(excess.mongod.scans())
        && tapdb.sorts() == excess.mongod.sorts()
        && fieldsOf(excess.mongod.plan()).stream()
            .filter(Shop.NUMBERS::contains)
            .anyMatch(path -> mentions(returned(excess.query), path))
        && tapdb.keys() <= excess.mongod.keys()
        && indexesOfMongod(excess).anyMatch(index -> index.containsKey("collation"));
  }

  /** MongoDB has merged a scan for each equality in an expression, and TapDB has sorted one. */
  private static boolean mergesAnywhere(Excess excess) {
    List<String> merged = excess.mongod.scans();
    String filter = Values.text(excess.query.filter());
    return merged.size() > 1
        && List.copyOf(Set.copyOf(merged)).equals(excess.tapdb.scans())
        && excess.tapdb.sorts()
        && !excess.mongod.sorts()
        && fieldsOf(excess.mongod.plan()).stream()
            .distinct()
            .dropWhile(path -> !hasOnlyRange(filter, path))
            .anyMatch(path -> filter.contains("$or: [{$eq: [\"$" + path + "\""));
  }

  /** Whether no equality or list names the values of a path. */
  private static boolean hasOnlyRange(String filter, String path) {
    String listed = "[ {\"]" + path + "\"?: (?!\\{\\$(?!in|eq))|\\$(eq|in): \\[\"\\$" + path + "\"";
    return !Pattern.compile(listed).matcher(filter).find();
  }

  private static List<String> fieldsOf(String plan) {
    return INDEXED.matcher(plan).results().map(found -> found.group(1)).toList();
  }

  private static boolean mentions(String text, String path) {
    return Pattern.compile("[ {$\"]" + path + "[:\"]").matcher(text).find();
  }

  /** MongoDB has used a partial index, and needs enough once it plans for the request's values. */
  private static boolean keepsPartialIndex(Excess excess) {
    List<String> scans = excess.mongod.scans();
    return excess.query.stages().stream().anyMatch(CostTolerance::matchesByOr)
        && excess.probe.indexes().stream()
            .filter(index -> index.containsKey("partialFilterExpression"))
            .map(index -> "IXSCAN" + Values.text(index.get("key")).replaceAll("[ \"]", ""))
            .anyMatch(scans::contains)
        && excess
            .tapdb
            .excessOver(excess.probe.costOnMongodWithoutCache(excess.query.request()))
            .isEmpty();
  }

  private static boolean readsAllStrings(Excess excess) {
    return excess.tapdb.plan().equals("COLLSCAN")
        && Values.text(excess.query.filter()).contains("/^")
        && indexesOfMongod(excess).anyMatch(index -> index.containsKey("collation"));
  }

  /** The indexes with the fields that all scans of MongoDB have read. */
  private static Stream<BsonDocument> indexesOfMongod(Excess excess) {
    Set<List<String>> scanned =
        excess.mongod.parts().map(CostTolerance::fieldsOf).collect(Collectors.toSet());
    return excess.probe.indexes().stream()
        .filter(index -> scanned.equals(Set.of(List.copyOf(index.getDocument("key").keySet()))));
  }

  /**
   * Earlier requests or lookups have left a plan in the cache, trials find one within the bound,
   * and the cached one has not done far more than is usual for its shape.
   */
  private static boolean trustsCachedPlan(Excess excess) {
    long earlier = excess.probe.costliestOfShape();
    long usual = Math.max(earlier, excess.mongod.examined());
    return (earlier > 0 || joins(excess.query))
        && excess.tapdb.examined() <= TRUSTED_FACTOR * (usual + 100)
        && !excess.probe.costsTooMuchWithoutCache(excess.query.request());
  }

  private static boolean joins(Query query) {
    return query.stages().stream().anyMatch(stage -> stage.containsKey("$lookup"));
  }

  /** It stops at the first matches in no order, and finding all of them costs no more. */
  private static boolean isUnlucky(Excess excess) {
    Query query = excess.query;
    return query.limitsUnsorted()
        && (query.writesOne()
            || query.stages().stream().anyMatch(CostTolerance::matchesByOr)
            || (excess.mongod.plan().equals("COLLSCAN") && excess.tapdb.keys() > 0))
        && !excess.probe.costsTooMuch(query.unlimited());
  }

  /**
   * The two read their keys in different orders, which no sort of theirs decides. TapDB has stopped
   * early, in a plan that finds all matches at no excess.
   */
  private static boolean meetsMatchesLater(Excess excess) {
    Query query = excess.query;
    Cost mongod = excess.mongod;
    Cost tapdb = excess.tapdb;
    boolean differInOrder = mongod.scans().size() > 1 || !mongod.scans().equals(tapdb.scans());
    if (!query.limitsAmongEquals() || !differInOrder || tapdb.sorts() || tapdb.keys() == 0) {
      return false;
    }
    Cost ofAll = excess.probe.costOnNode(query.unlimited());
    boolean isLikeMongod = Set.copyOf(mongod.scans()).equals(Set.copyOf(tapdb.scans()));
    return (isLikeMongod || ofAll.plan().equals(tapdb.plan()))
        && ofAll.keys() > tapdb.keys()
        && !excess.probe.costsTooMuch(query.unlimited());
  }

  private static boolean matchesByOr(BsonDocument stage) {
    return stage.containsKey("$match") && Values.text(stage).contains("$or:");
  }
}
