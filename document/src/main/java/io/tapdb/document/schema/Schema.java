// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.schema;

import io.tapdb.document.Operation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.Variables;
import java.util.List;

/** A parsed JSON schema: accepts the values that all its keywords accept. Immutable. */
public final class Schema {
  private final Doc text;
  private final List<Rule> rules;

  /** A keyword, with the name that it has in the text. */
  record Rule(String name, Keyword keyword) {}

  Schema(Doc text, List<Rule> rules) {
    this.text = text;
    this.rules = List.copyOf(rules);
  }

  /** Parses the argument of {@code $jsonSchema}. */
  public static Schema parse(Doc text, Operation operation) {
    return new SchemaParser(text, operation, new Variables(operation), 0).parse();
  }

  /** The schema as it was written, with title and description. */
  public Doc text() {
    return text;
  }

  /**
   * Whether a value, which must not be missing, is valid.
   *
   * @param work counts the work, and so checks for interrupts
   */
  public boolean accepts(Value value, Variables work) {
    return firstBroken(value, work) == null;
  }

  List<Rule> rules() {
    return rules;
  }

  /** The first rule that the value breaks, or null. */
  Rule firstBroken(Value value, Variables work) {
    work.countStep();
    for (Rule rule : rules) {
      work.countBytes(value.length());
      if (!rule.keyword().accepts(value, work)) {
        return rule;
      }
    }
    return null;
  }
}
