// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.filter;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.BsonOrder;
import io.tapdb.document.bson.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ListedValuesTest {
  @ParameterizedTest
  @CsvSource({"10, 1, false", "2000, 1, true", "2000, 100, false"})
  void packedOrNotTheyAreThoseOfASortedSet(int count, int textLength, boolean packed) {
    List<Value> values = new ArrayList<>(List.of(Value.MAX_KEY, Value.TRUE, Value.MIN_KEY));
    for (int i = count; i > 0; i--) {
      values.addAll(List.of(Value.of(i), Value.of(i / 2.0), Value.of("x".repeat(textLength) + i)));
    }
    Set<Value> expected = new TreeSet<>(BsonOrder.COMPARATOR);
    expected.addAll(values);

    List<Value> sorted = ListedValues.of(values, BsonOrder.COMPARATOR);

    assertThat(sorted instanceof ListedValues).isEqualTo(packed);
    assertThat(sorted).hasToString(expected.toString());
  }
}
