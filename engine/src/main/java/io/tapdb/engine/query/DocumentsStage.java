// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.query;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.QueryMemory;
import io.tapdb.document.Rows;
import io.tapdb.document.TapdbException;
import io.tapdb.document.aggregate.PipelineContext;
import io.tapdb.document.aggregate.SourceStage;
import io.tapdb.document.aggregate.Stage;
import io.tapdb.document.aggregate.StageContext;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.expression.Expression;
import io.tapdb.document.expression.ExpressionParser;
import io.tapdb.document.expression.Variables;
import java.util.List;

/**
 * {@code $documents}: rows given in the pipeline itself.
 *
 * @param text the original expression
 * @param documents returns the array of rows
 */
record DocumentsStage(Value text, Expression documents) implements SourceStage {
  static final String NAME = "$documents";

  static List<Stage> parse(Value specification, PipelineContext context) {
    return List.of(
        new DocumentsStage(
            specification, ExpressionParser.parse(specification, context.expressions())));
  }

  @Override
  public Rows open(StageContext context) {
    Value array = documents.evaluate(Doc.EMPTY, new Variables(context.operation()));
    if (!array.isArray()) {
      throw notDocuments(AnyErrorCode.of(5858203), array);
    }
    QueryMemory.Part memory = context.operation().queryMemory().part(NAME);
    memory.resize(array.length());
    FieldCursor element = array.doc().fields();
    return new Rows() {
      @Override
      public Doc next() {
        if (!element.next()) {
          return null;
        }
        if (!element.value().isDocument()) {
          throw notDocuments(QueryErrorCode.REPLACE_ROOT_RESULT, element.value());
        }
        return element.value().doc();
      }

      @Override
      public void close() {
        memory.close();
      }
    };
  }

  private static TapdbException notDocuments(AnyErrorCode code, Value found) {
    return new TapdbException(code, NAME + " must be an array of documents, but there is " + found);
  }

  @Override
  public boolean addDependencies(Dependencies needed) {
    return true;
  }

  @Override
  public Doc describe() {
    return new DocWriter().put(NAME, text).build();
  }
}
