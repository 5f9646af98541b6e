// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.terms;

import java.io.IOException;
import org.apache.lucene.index.Terms;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.util.AttributeSource;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.automaton.CompiledAutomaton;

/** Matches the terms that the automaton of a wildcard or a regular expression accepts. */
final class PatternQuery extends TermFamily {
  private final CompiledAutomaton automaton;

  PatternQuery(String field, Object pattern, CompiledAutomaton automaton) {
    super(field, pattern, CONSTANT_SCORE_BLENDED_REWRITE);
    this.automaton = automaton;
  }

  @Override
  public boolean has(BytesRef term) {
    return automaton.runAutomaton.run(term.bytes, term.offset, term.length);
  }

  @Override
  protected TermsEnum getTermsEnum(Terms terms, AttributeSource attributes) throws IOException {
    return automaton.getTermsEnum(terms);
  }
}
