// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import org.junit.jupiter.api.Test;

class WideDocumentsTest {
  private static Doc wide(int fields, int added) {
    DocWriter writer = new DocWriter();
    for (int i = 0; i < fields; i++) {
      writer.put("é" + i, i + added);
    }
    return writer.put("", "no name").put("é500", "a second one").build();
  }

  private static void askOften(WorkMeter meter, Doc document) {
    for (int i = 0; i < 100; i++) {
      for (String name : new String[] {"é" + (450 + i), "é", "", "z", "é500\0"}) {
        assertThat(meter.field(document, name).sameBytes(document.get(name))).as(name).isTrue();
      }
    }
  }

  @Test
  void lookupsFindWhatScansFind() {
    WorkMeter meter = new CountingOperation().meter();
    for (int row = 0; row < 10; row++) {
      askOften(meter, wide(1000, row));
    }
    Doc base = wide(1000, 0);
    askOften(meter, base.patched(new DocWriter().put("é510", Value.NULL).build()));
  }

  @Test
  void theIndexIsChargedOrDoneWithout() {
    Doc document = wide(10_000, 0);
    CountingOperation rich = new CountingOperation();
    CountingOperation poor = new CountingOperation(1000);

    askOften(rich.meter(), document);
    askOften(poor.meter(), document);

    assertThat(rich.memory().bytes()).isEqualTo(QueryMemory.STEP_BYTES);
    assertThat(poor.memory().bytes()).isZero();
    assertThat(rich.meter().total()).isLessThan(poor.meter().total() / 2);
  }
}
