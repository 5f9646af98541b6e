// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Fields;
import io.tapdb.document.QueryPaths;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import java.util.List;

/** Checks an object in the specification of a stage, with the errors that commands have. */
final class StageSpecification {
  private StageSpecification() {}

  /** The fields of a value that must be an object with only these names, each at most once. */
  static Fields fields(String owner, Value specification, String... names) {
    if (!specification.isDocument()) {
      throw new TapdbException(
          ErrorCode.FAILED_TO_PARSE,
          "the "
              + owner
              + " specification must be an object, but found "
              + BsonTypes.name(specification.type()));
    }
    // these stages end no message with a period
    Fields.Errors errors =
        (code, path, problem) ->
            Fields.Errors.ofCommand(owner).of(code, path, problem.replace(".", ""));
    return new Fields(specification.doc(), errors).only(List.of(names)::contains);
  }

  /** An optional array of field paths. */
  static List<FieldPath> paths(Fields fields, String name) {
    return fields.elements(name, BsonTypes.STRING, path -> QueryPaths.parse(path.string()));
  }
}
