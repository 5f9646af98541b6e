// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.bson.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The registry of the stages that depend on nothing but rows and collections. */
final class Stages {
  static final Map<String, StageParser> BY_NAME = all();

  private Stages() {}

  private interface Single {
    Stage parse(Value specification, PipelineContext context);
  }

  private static Map<String, StageParser> all() {
    Map<String, StageParser> parsers = new HashMap<>();
    one(parsers, "$match", Match::parse);
    one(parsers, "$project", ProjectionStage::project);
    one(parsers, "$addFields", ProjectionStage::addFields);
    one(parsers, "$set", ProjectionStage::addFields);
    one(parsers, "$unset", ProjectionStage::unset);
    one(parsers, "$sort", Sort::parse);
    one(parsers, "$limit", Limit::parse);
    one(parsers, "$skip", Skip::parse);
    one(parsers, "$unwind", Unwind::parse);
    one(parsers, "$replaceRoot", ReplaceRoot::replaceRoot);
    one(parsers, "$replaceWith", ReplaceRoot::replaceWith);
    one(parsers, "$group", Group::parse);
    one(parsers, "$sample", Sample::parse);
    one(parsers, "$facet", Facet::parse);
    one(parsers, "$bucketAuto", BucketAuto::parse);
    one(parsers, "$lookup", Lookup::parse);
    one(parsers, "$graphLookup", GraphLookup::parse);
    one(parsers, "$redact", Redact::parse);
    one(parsers, "$unionWith", UnionWith::parse);
    one(parsers, Score.NAME, Score::parse);
    for (String name : Fusion.NAMES) {
      one(parsers, name, (value, context) -> Fusion.parse(name, value, context));
    }
    one(parsers, Out.NAME, Out::parse);
    one(parsers, Merge.NAME, MergeParser::parse);
    parsers.put("$count", CountStages::count);
    parsers.put("$sortByCount", CountStages::sortByCount);
    parsers.put("$bucket", Buckets::parse);
    parsers.put("$setWindowFields", SetWindowFields::parse);
    parsers.put("$fill", Fill::parse);
    parsers.put("$densify", Densify::parse);
    parsers.put(GeoNear.NAME, GeoNear::parse);
    for (String name : List.of(Search.TEXT, Search.META, Search.VECTOR)) {
      one(parsers, name, (value, context) -> Search.parse(name, value, context));
    }
    return Map.copyOf(parsers);
  }

  private static void one(Map<String, StageParser> parsers, String name, Single parser) {
    parsers.put(name, (value, context) -> List.of(parser.parse(value, context)));
  }
}
