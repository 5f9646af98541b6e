// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.document;

import io.tapdb.commands.dispatch.Arguments;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.aggregate.ReduceFold;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.ScriptOperators;
import io.tapdb.document.script.ScriptSource;

/** Translates {@code mapReduce} into the pipeline that MongoDB runs for it. */
final class MapReducePipeline {
  private final Arguments arguments;
  private final DocWriter stages = DocWriter.array();

  private MapReducePipeline(Arguments arguments) {
    this.arguments = arguments;
  }

  /** The stages for a command on that database. */
  static Value of(Arguments arguments, MapReduceOutput out, String database) {
    MapReducePipeline pipeline = new MapReducePipeline(arguments);
    pipeline.input();
    pipeline.mapAndReduce();
    pipeline.finish(pipeline.stages);
    if (out.mode() != MapReduceOutput.Mode.INLINE) {
      pipeline.output(out.mode(), out.target(database));
    }
    return pipeline.stages.buildArray();
  }

  private void input() {
    if (arguments.isGiven("query")) {
      stages.addOpen().put("$match", arguments.requiredDocument("query")).close();
    }
    if (arguments.isGiven("sort")) {
      stages.addOpen().put("$sort", arguments.requiredDocument("sort")).close();
    }
    if (arguments.isGiven("limit")) {
      stages.addOpen().put("$limit", Math.max(0, arguments.number("limit", 0))).close();
    }
  }

  private void mapAndReduce() {
    stages.addOpen().open("$project").put("_id", false).open("emits").open(ScriptOperators.EMIT);
    stages.put("eval", source("map")).put("this", "$$ROOT").close().close().close().close();
    stages.addOpen().put("$unwind", "$emits").close();
    stages.addOpen().open("$group").put("_id", "$emits.k").open("value").open(ReduceFold.NAME);
    stages.put("data", "$emits").put("eval", source("reduce")).close().close().close().close();
  }

  private void finish(DocWriter into) {
    if (arguments.isGiven("finalize")) {
      replaceValue(into, source("finalize"), Value.of("$value"));
    }
  }

  /** Adds a stage that calls a function with the key and that operand. */
  private static void replaceValue(DocWriter into, Value function, Value operand) {
    into.addOpen().open("$project").open("value").open("$function").put("body", function);
    into.openArray("args").add("$_id").add(operand).close().put("lang", "js");
    into.close().close().close().close();
  }

  private void output(MapReduceOutput.Mode mode, Namespace target) {
    Doc name =
        new DocWriter().put("db", target.database()).put("coll", target.collection()).build();
    if (mode == MapReduceOutput.Mode.REPLACE) {
      stages.addOpen().put("$out", name).close();
      return;
    }
    Value whenMatched = Value.of("replace");
    if (mode == MapReduceOutput.Mode.REDUCE) {
      DocWriter again = DocWriter.array();
      replaceValue(
          again, source("reduce"), DocWriter.array().add("$value").add("$$new.value").buildArray());
      finish(again);
      whenMatched = again.buildArray();
    }
    stages.addOpen().open("$merge").put("into", name).put("whenMatched", whenMatched);
    stages.close().close();
  }

  /** As code, since a string that begins with a dollar sign would be a path. */
  private Value source(String field) {
    Value given = arguments.required(field);
    if (!ScriptSource.is(given)) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE, "'" + field + "' must be of string or code type");
    }
    return given.withType(BsonTypes.CODE);
  }
}
