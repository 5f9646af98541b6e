// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text.query;

import io.tapdb.document.Operation;
import io.tapdb.document.WorkMeter;
import java.io.IOException;
import org.apache.lucene.index.FilterLeafReader;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.util.BytesRef;

/**
 * Counts a walk through the terms of a segment as work of the request. Lucene makes such walks
 * before it scores, and its timeout does not cover them.
 */
final class MeteredTerms extends FilterLeafReader.FilterTermsEnum {
  private static final int WORK_OF_TERM = 32;

  private final WorkMeter meter;

  MeteredTerms(TermsEnum terms, Operation operation) {
    super(terms);
    // one step may pass over all terms, if none matches
    operation.checkForInterrupt();
    meter = operation.meter();
  }

  @Override
  public BytesRef next() throws IOException {
    meter.count(WORK_OF_TERM);
    return super.next();
  }
}
