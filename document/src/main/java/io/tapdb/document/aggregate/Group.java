// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.aggregate;

import io.tapdb.document.AnyErrorCode;
import io.tapdb.document.QueryErrorCode;
import io.tapdb.document.Rows;
import io.tapdb.document.TapdbException;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.FieldPath;
import io.tapdb.document.bson.Value;
import io.tapdb.document.collation.Collation;
import io.tapdb.document.expression.Dependencies;
import io.tapdb.document.expression.Expression;
import io.tapdb.document.expression.Variables;
import io.tapdb.document.filter.Filter;
import io.tapdb.document.filter.MovedFilters;

/** {@code $group}: one row per distinct key. A missing key counts as null. */
record Group(Value specification, Expression id, GroupFields fields, Collation collation)
    implements Stage {
  static Stage parse(Value specification, PipelineContext context) {
    if (!specification.isDocument()) {
      throw new TapdbException(
          QueryErrorCode.GROUP_NOT_OBJECT, "a group's fields must be specified in an object");
    }
    Expression id = null;
    GroupFields fields = new GroupFields();
    FieldCursor field = specification.doc().fields();
    while (field.next()) {
      if (!field.nameIs("_id")) {
        fields.add(field.name(), field.value(), context.expressions());
      } else if (id == null) {
        id = OneFieldKey.parseKey(field.value(), context.expressions());
      } else {
        throw new TapdbException(
            AnyErrorCode.of(15948), "a group's _id may only be specified once");
      }
    }
    if (id == null) {
      throw new TapdbException(
          QueryErrorCode.GROUP_WITHOUT_ID, "a group specification must include an _id");
    }
    return new Group(specification, id, fields, context.expressions().collation());
  }

  @Override
  public Rows apply(Rows input, StageContext context) {
    return new GroupRows(this, input, context);
  }

  Value idOf(Doc row, Variables variables) {
    Value value = id.evaluate(row, variables);
    return value.isMissing() ? Value.NULL : value;
  }

  @Override
  public boolean addDependencies(Dependencies needed) {
    id.addDependencies(needed);
    fields.addDependencies(needed);
    return true;
  }

  @Override
  public Filter before(Filter condition, WorkMeter meter) {
    Filter moved = MovedFilters.renamed(condition, path -> inKey(path, meter), meter);
    return moved != null && Conditions.keepsGroupsWhole(moved, collation) ? moved : null;
  }

  /** The path in the input for one in a part of the key that copies a field; or null. */
  private FieldPath inKey(FieldPath path, WorkMeter meter) {
    FieldRenames.Copy copy =
        path.first().equals("_id") ? FieldRenames.find(specification.doc(), path, meter) : null;
    return copy != null && copy.source().isLast() && copy.depth() <= 2 ? copy.inInput() : null;
  }

  @Override
  public Doc describe() {
    return new DocWriter().put("$group", specification).build();
  }
}
