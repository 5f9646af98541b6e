// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.Json;
import io.tapdb.document.bson.Value;
import org.junit.jupiter.api.Test;

/** Goal: the same mistake gets the error that its reader was given. */
class FieldsTest {
  private static final Doc DOCUMENT =
      Json.parse("{none: null, names: ['a', 1], inner: {n: {$numberLong: '-1'}}}");
  private final Fields command = Fields.of("c", DOCUMENT);
  private final Fields message = new Fields(DOCUMENT, Fields.Errors.ofProtocol("a feed"));

  private static void refused(Runnable read, ErrorCode code, String text) {
    assertThatThrownBy(read::run)
        .isInstanceOfSatisfying(TapdbException.class, why -> assertThat(why.code()).isEqualTo(code))
        .hasMessage(text);
  }

  @Test
  void errorsOfCommandsSayWhatIsWrong() {
    refused(
        () -> command.only("none"::equals),
        ErrorCode.IDL_UNKNOWN_FIELD,
        "BSON field 'c.names' is an unknown field.");
    refused(
        () -> command.strings("names"),
        ErrorCode.TYPE_MISMATCH,
        "BSON field 'c.names.1' is the wrong type 'int', expected type 'string'");
  }

  @Test
  void protocolErrorsNameOnlyTheField() {
    refused(
        () -> message.strings("names"),
        ErrorCode.PROTOCOL_ERROR,
        "the field 'names' of a feed is missing or not valid");
    refused(
        () -> message.in("inner").count("n"),
        ErrorCode.PROTOCOL_ERROR,
        "the field 'n' of a feed is missing or not valid");
  }

  @Test
  void nullIsMissingOrOfAnotherTypeAsTheReaderChooses() {
    assertThat(command.flag("none", true)).isTrue();
    assertThat(command.elements("none", BsonTypes.STRING, Value::string)).isEmpty();
    refused(
        () -> command.required("none", BsonTypes.STRING),
        ErrorCode.IDL_FAILED_TO_PARSE,
        "BSON field 'c.none' is missing but a required field");
    refused(
        () -> command.string("none"),
        ErrorCode.TYPE_MISMATCH,
        "BSON field 'c.none' is the wrong type 'null', expected type 'string'");
  }
}
