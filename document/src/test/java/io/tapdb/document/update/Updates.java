// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.update;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonCheck;
import io.tapdb.document.bson.BsonOrder;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/** Helpers to write updates in tests and to check their results. */
final class Updates {
  static final long NOW = 1_700_000_000_000L;
  static final long CLUSTER_TIME = 1_700_000_000L << 32 | 3;
  static final UpdateContext CONTEXT = UpdateContext.at(NOW, () -> CLUSTER_TIME);

  private Updates() {}

  static Doc doc(String json) {
    return Json.parse(json);
  }

  /** A value from JSON. */
  static Value value(String json) {
    return Json.parse("{v: " + json + "}").get("v");
  }

  static Update parse(String update, String... arrayFilters) {
    return parse(value(update), arrayFilters);
  }

  static Update parse(Value update, String... arrayFilters) {
    List<Doc> filters = List.of(arrayFilters).stream().map(Json::parse).toList();
    return Update.parse(
        update, new UpdateOptions(TinyLanguage.INSTANCE, BsonOrder.COMPARATOR, filters, false));
  }

  static Doc apply(String before, String update, String... arrayFilters) {
    return parse(update, arrayFilters).apply(doc(before), CONTEXT);
  }

  /** Checks the bytes of the updated document. */
  static void becomes(String before, String update, String after, String... arrayFilters) {
    assertBytes(apply(before, update, arrayFilters), doc(after));
  }

  /** Checks that the update changes nothing and returns the same document. */
  static void staysSame(String before, String update, String... arrayFilters) {
    Doc doc = doc(before);
    assertThat(parse(update, arrayFilters).apply(doc, CONTEXT)).isSameAs(doc);
  }

  static void assertBytes(Doc actual, Doc expected) {
    assertThat(BsonCheck.problem(actual.bytes(), actual.offset(), actual.length(), 200)).isNull();
    assertThat(actual.toString()).isEqualTo(expected.toString());
    assertThat(actual.sameBytes(expected)).as("types of numbers in " + actual).isTrue();
  }

  /** Checks that the diff recorded for an update leads to the same document, also twice. */
  static void checkDiff(Update update, Doc before, Doc after) {
    Doc diff = after == before ? null : update.diff(before, after);
    if (diff != null) {
      assertThat(diff.isEmpty()).as("an empty diff, which MongoDB cannot replay").isFalse();
      assertBytes(DocDiff.apply(before, diff), after);
      assertBytes(DocDiff.apply(after, diff), after);
    }
  }

  static TapdbException failure(ThrowingCallable call) {
    TapdbException failure = catchThrowableOfType(TapdbException.class, call);
    assertThat(failure).as("an error").isNotNull();
    return failure;
  }

  /** Checks the error code, and that the message contains this text. */
  static void fails(String before, String update, int code, String text) {
    TapdbException failure = failure(() -> apply(before, update));
    assertThat(failure).hasMessageContaining(text);
    assertThat(failure.code().code()).isEqualTo(code);
  }

  /**
   * Checks table rows {@code before | update | after}; {@code same} stands for an unchanged
   * document, {@code equal} for one that counts as modified all the same.
   */
  static void table(String rows) {
    for (String row : rows.strip().split("\n")) {
      String[] cells = row.split("\\|");
      assertThat(cells).as(row).hasSize(3);
      if (cells[2].strip().equals("same")) {
        staysSame(cells[0], cells[1]);
      } else if (cells[2].strip().equals("equal")) {
        Doc before = doc(cells[0]);
        Doc after = parse(cells[1]).apply(before, CONTEXT);
        assertThat(after).as(row).isNotSameAs(before);
        assertBytes(after, before);
      } else {
        becomes(cells[0], cells[1], cells[2]);
      }
    }
  }

  /** Checks table rows {@code before | update | code | part of the message}. */
  static void failures(String rows) {
    for (String row : rows.strip().split("\n")) {
      String[] cells = row.split("\\|");
      assertThat(cells).as(row).hasSize(4);
      fails(cells[0], cells[1], Integer.parseInt(cells[2].strip()), cells[3].strip());
    }
  }
}
