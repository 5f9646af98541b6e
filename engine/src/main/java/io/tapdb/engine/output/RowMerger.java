// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.output;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.aggregate.Merge;
import io.tapdb.document.aggregate.Merge.WhenMatched;
import io.tapdb.document.aggregate.Merge.WhenNotMatched;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.document.expression.ParseContext;
import io.tapdb.document.update.DocumentRules;
import io.tapdb.document.update.Update;
import io.tapdb.document.update.UpdateOptions;
import io.tapdb.document.update.Upsert;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.modify.SortedMeta;
import io.tapdb.engine.modify.WriteContext;
import io.tapdb.engine.query.ParsedQuery;
import io.tapdb.engine.request.AggregateRequest;
import io.tapdb.engine.request.FindRequest;
import io.tapdb.engine.request.ReadAt;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bson.types.ObjectId;

/** Says how each row of one {@code $merge} changes the documents of the target. */
final class RowMerger {
  private static final String ID = "_id";

  private final Merge stage;
  private final Namespace target;
  private final FindRequest.Options options;
  private final WriteContext context;
  private final ParseContext parsing;
  private final Set<String> on = new HashSet<>();

  /** The target as it was at the start, if it is a time series collection. */
  private volatile CollectionEntry series;

  /** Whether the unique index also has the documents without a value, so that null finds one. */
  private volatile boolean takesNull;

  RowMerger(Merge stage, AggregateRequest request, WriteContext context) {
    this.stage = stage;
    this.target = stage.target(request.namespace().database());
    this.options = request.options().withAt(ReadAt.NEWEST);
    this.context = context;
    this.parsing =
        context
            .queries()
            .parsing(context.operation())
            .withCollation(options.effectiveCollation())
            .withLet(request.let());
    stage.on().forEach(path -> on.add(path.text()));
    if (stage.whenMatched() == WhenMatched.PIPELINE) {
      // reports an invalid pipeline at once, not with the first row
      transformation(stage.placeholders(), parsing.apart());
    }
  }

  Namespace target() {
    return target;
  }

  Merge stage() {
    return stage;
  }

  /** Takes note of the target, which may be null, before the first row. */
  void begin(CollectionEntry collection) {
    series = collection != null && collection.isTimeSeries() ? collection : null;
    checkUnique(collection);
  }

  /**
   * Refuses a target in which several documents could match a row. A time series collection has no
   * unique index, so there the time has to do.
   *
   * @param collection the target, or null if it does not exist
   */
  void checkUnique(CollectionEntry collection) {
    if (isOnId()) {
      return;
    }
    if (collection != null && collection.isTimeSeries()) {
      if (on.contains(collection.timeSeries().timeField())) {
        return;
      }
      throw new TapdbException(
          QueryErrorCode.MERGE_ON_NOT_UNIQUE,
          "for the time series collection "
              + target
              + ", 'on' must be _id or include the timeField");
    }
    if (collection != null) {
      for (IndexEntry index : collection.indexes()) {
        if (index.unique()
            && !index.isPartial()
            && !index.building()
            && on.equals(pathsOf(index))
            && index.collation().equals(parsing.collation())) {
          takesNull = !index.sparse();
          return;
        }
      }
    }
    throw new TapdbException(
        QueryErrorCode.MERGE_ON_NOT_UNIQUE,
        "Cannot find index to verify that join fields will be unique: "
            + target
            + " has no unique index on exactly the fields "
            + stage.on()
            + (parsing.collation().isSimple()
                ? " without a collation"
                : " with the collation " + parsing.collation()));
  }

  private boolean isOnId() {
    return on.size() == 1 && on.contains(ID);
  }

  /** How rows are matched in the target, which may be null: as its unique index compares them. */
  Collation matching(CollectionEntry collection) {
    return isOnId() && collection != null
        ? parsing.withCollation(collection.collation()).collation()
        : parsing.collation();
  }

  private static Set<String> pathsOf(IndexEntry index) {
    Set<String> paths = new HashSet<>();
    index.fields().forEach(field -> paths.add(field.path().text()));
    return paths;
  }

  MergeRow prepare(Doc given) {
    ObjectId freshId = context.ids().get();
    Doc row = series == null ? given : SortedMeta.of(series, given, context.operation());
    if (on.contains(ID) && !given.has(ID)) {
      row = new DocWriter(given.length() + 32).put(ID, freshId).copyAll(row).build();
    }
    List<Upsert.Equality> equalities = new ArrayList<>();
    DocWriter filter = new DocWriter();
    for (FieldPath path : stage.on()) {
      Value value = valueOf(path, row);
      equalities.add(new Upsert.Equality(path.text(), value));
      filter.open(path.text()).put("$eq", value).close();
    }
    if (series != null && isOnId() && series.secondaryIdIndex() == null) {
      narrow(row, filter);
    }
    if (stage.whenMatched() == WhenMatched.FAIL && series == null) {
      return new MergeRow(row, equalities, null, null, freshId, 0);
    }
    FindRequest request = FindRequest.of(target, filter.build(), options).withWindow(0, 1);
    ParsedQuery query = context.queries().parse(request, context.operation());
    ParseContext ofRow = parsing.apart();
    Update update = update(row, ofRow);
    return new MergeRow(row, equalities, query, update, freshId, ofRow.cost().bytes());
  }

  /** Without an index on {@code _id}, a measurement is looked for only in its series and time. */
  private void narrow(Doc row, DocWriter filter) {
    for (String name :
        Arrays.asList(series.timeSeries().metaField(), series.timeSeries().timeField())) {
      if (name == null || !row.has(name)) {
        continue;
      }
      if (name.startsWith("$")) {
        throw new TapdbException(
            ErrorCode.BAD_VALUE,
            "$merge needs an index on {_id: 1}, since no filter can name '" + name + "'");
      }
      filter.open(name).put("$eq", row.get(name)).close();
    }
  }

  private Value valueOf(FieldPath path, Doc row) {
    Value value = path.valueIn(row);
    if (value.isArray()) {
      throw new TapdbException(
          QueryErrorCode.MERGE_ON_ARRAY,
          "$merge write error: 'on' field '" + path + "' is an array");
    }
    if (takesNull && (value.isMissing() || value.type() == BsonTypes.NULL)) {
      return Value.NULL;
    }
    if (value.isNullish()) {
      throw new TapdbException(
          QueryErrorCode.MERGE_ON_MISSING,
          "$merge write error: 'on' field '"
              + path
              + "' cannot be missing, null, undefined or an array");
    }
    return value;
  }

  private Update update(Doc row, ParseContext ofRow) {
    return switch (stage.whenMatched()) {
      case REPLACE -> Update.byTransform(old -> row);
      case MERGE -> operator("$set", row, ofRow);
      case KEEP_EXISTING -> operator("$setOnInsert", row, ofRow);
      case PIPELINE -> transformation(stage.variables(row, context.operation()), ofRow);
      case FAIL -> Update.byTransform(this::refuseMatch);
    };
  }

  /** Does what a unique index would. */
  private Doc refuseMatch(Doc measurement) {
    throw new TapdbException(
        ErrorCode.DUPLICATE_KEY,
        target
            + " has a measurement with the same "
            + stage.on()
            + ", whose _id is "
            + measurement.get(ID));
  }

  private Update operator(String name, Doc fields, ParseContext ofRow) {
    Value update = Value.of(new DocWriter(fields.length() + 32).put(name, fields).build());
    ofRow.cost().addUpdate(update);
    return Update.parse(update, UpdateOptions.of(context.language(ofRow)));
  }

  private Update transformation(Map<String, Value> variables, ParseContext ofRow) {
    variables.values().forEach(value -> ofRow.cost().add(value.length()));
    return Update.byTransform(context.pipelines().apply(stage.pipeline(), ofRow.with(variables)));
  }

  /** The new document for a row that matches none; null if there is to be none. */
  Doc toInsert(MergeRow row) {
    if (stage.whenNotMatched() != WhenNotMatched.INSERT) {
      return null;
    }
    return switch (stage.whenMatched()) {
      case MERGE, KEEP_EXISTING ->
          Upsert.document(row.on(), row.update(), row::freshId, context.updating());
      case REPLACE, PIPELINE, FAIL ->
          DocumentRules.forInsert(
              row.document(), row::freshId, context.timestamps(), WriteContext.LIMITS);
    };
  }

  /** The document that matches a row after it was merged; the same object if nothing changes. */
  Doc toUpdate(MergeRow row, Doc document) {
    return row.update().apply(document, context.updating());
  }
}
