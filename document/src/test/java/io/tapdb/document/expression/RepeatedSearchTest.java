// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.expression;

import static io.tapdb.document.QueryFixture.context;
import static io.tapdb.document.QueryFixture.doc;
import static io.tapdb.document.QueryFixture.value;
import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.CountingOperation;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Value;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RepeatedSearchTest {
  private static final int LENGTH = 1000;

  private static String multiples(int of) {
    return IntStream.range(0, LENGTH)
        .mapToObj(i -> Integer.toString(of * (LENGTH - i)))
        .collect(Collectors.joining(", ", "[", "]"));
  }

  @Test
  void anArrayThatALoopSearchesIsNotScannedEachTime() {
    Doc row = doc("{a: " + multiples(1) + ", b: " + multiples(-1).replace("-7", "7") + "}");
    Value text = value("{$size: {$filter: {input: '$a', cond: {$in: ['$$this', '$b']}}}}");
    CountingOperation operation = new CountingOperation();

    Value shared = ExpressionParser.parse(text, context()).evaluate(row, new Variables(operation));

    assertThat(shared.int32()).as("7, 70 to 79, and 700 to 799").isEqualTo(111);
    // comparing two numbers counts 34
    assertThat(operation.meter().total()).isLessThan(34L * LENGTH * LENGTH / 2);
  }
}
