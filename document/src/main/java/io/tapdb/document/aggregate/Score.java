// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Fields;
import io.tapdb.document.Rows;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Metadata;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.document.bson.ValueText;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.expression.Expression;
import io.tapdb.document.expression.ExpressionParser;
import io.tapdb.document.expression.Variables;
import java.util.Set;

/** {@code $score}: gives each row a score, which {@code $meta} and {@code $scoreFusion} read. */
record Score(
    Value specification,
    Expression expression,
    Normalization normalization,
    double weight,
    boolean withDetails)
    implements Stage {
  static final String NAME = "$score";

  static Stage parse(Value specification, PipelineContext context) {
    Fields fields =
        StageSpecification.fields(
            NAME, specification, "score", "normalization", "weight", "scoreDetails");
    Value name = fields.get("normalization", BsonTypes.STRING);
    return new Score(
        specification,
        ExpressionParser.parse(fields.required("score"), context.expressions()),
        name.isMissing() ? Normalization.NONE : Normalization.named(name.string()),
        weight(fields),
        fields.flag("scoreDetails", false));
  }

  private static double weight(Fields fields) {
    Value given = fields.get("weight");
    if (given.isNullish()) {
      return 1;
    }
    if (!given.isNumber()) {
      throw fields.errors().of(ErrorCode.TYPE_MISMATCH, "weight", "must be a number");
    }
    double weight = Numbers.toDouble(given);
    if (weight >= 0 && weight <= 1) {
      return weight;
    }
    throw fields.errors().of(ErrorCode.BAD_VALUE, "weight", "must be between 0 and 1");
  }

  /** The value of an expression as a score. */
  static double number(Value value) {
    if (!value.isNumber()) {
      throw new TapdbException(
          ErrorCode.TYPE_MISMATCH,
          "a score must be a number, found " + BsonTypes.name(value.type()));
    }
    return Numbers.toDouble(value);
  }

  /** An expression as MongoDB shows it in the details of a score. */
  static String text(Value expression) {
    return ValueText.of(new DocWriter().put("string", expression).build()).replace('"', '\'');
  }

  @Override
  public Rows apply(Rows input, StageContext context) {
    boolean needsAll = normalization == Normalization.MIN_MAX_SCALER;
    String text = withDetails ? text(specification.doc().get("score")) : null;
    return new TransformedRows(input, context.operation()) {
      private final Variables variables = new Variables(context.operation());
      private final Normalization.Range range = new Normalization.Range();
      private StoredRows stored;
      private Rows again;

      @Override
      public Doc next() {
        Doc row = needsAll ? nextStored() : nextRaw();
        return row == null ? null : finished(row, range, text);
      }

      private Doc nextRaw() {
        Doc row = pull();
        if (row == null) {
          return null;
        }
        double raw = number(expression.evaluate(row, variables));
        range.add(raw);
        return Metadata.SCORE.attach(row, Value.of(raw));
      }

      private Doc nextStored() {
        if (again == null) {
          stored = new StoredRows(NAME, context);
          for (Doc row = nextRaw(); row != null; row = nextRaw()) {
            stored.add(row);
          }
          closeInput();
          again = stored.read();
        }
        step();
        return counted(again.next());
      }

      @Override
      public void close() {
        if (stored != null) {
          stored.close();
        }
        super.close();
      }
    };
  }

  /** A row with its raw score replaced by the final one. */
  private Doc finished(Doc row, Normalization.Range range, String text) {
    double raw = Metadata.SCORE.of(row).float64();
    double score = normalization.of(raw, range) * weight;
    Doc scored = Metadata.SCORE.attach(row, Value.of(score));
    if (!withDetails) {
      return scored;
    }
    DocWriter details =
        new DocWriter()
            .put("value", score)
            .put("description", "the raw score, normalized and multiplied by the weight")
            .put("rawScore", raw)
            .put("normalization", normalization.label())
            .put("weight", weight)
            .put("expression", text)
            .put("details", Value.array(Doc.EMPTY));
    return Metadata.SCORE_DETAILS.attach(scored, Value.of(details.build()));
  }

  @Override
  public boolean addDependencies(Dependencies needed) {
    expression.addDependencies(needed);
    return false;
  }

  @Override
  public Set<Metadata> givenMetadata() {
    return withDetails ? Set.of(Metadata.SCORE, Metadata.SCORE_DETAILS) : Set.of(Metadata.SCORE);
  }

  /** A filter before the stage would change the least and the greatest score. */
  @Override
  public boolean keeps(String path) {
    return normalization != Normalization.MIN_MAX_SCALER;
  }

  @Override
  public Doc describe() {
    return new DocWriter().put(NAME, specification).build();
  }
}
