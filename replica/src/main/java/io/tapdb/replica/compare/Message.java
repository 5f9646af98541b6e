// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.compare;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Reads what another member has sent; a field of the wrong type is error 2. */
record Message(Doc doc) {
  boolean has(String name) {
    return doc.has(name);
  }

  long number(String name) {
    return typed(doc.get(name), BsonTypes.INT64, name).int64();
  }

  String text(String name) {
    return typed(doc.get(name), BsonTypes.STRING, name).string();
  }

  /** Null if it is missing. */
  byte[] bytes(String name) {
    return has(name) ? typed(doc.get(name), BsonTypes.BINARY, name).binaryData() : null;
  }

  Message part(String name) {
    return new Message(typed(doc.get(name), BsonTypes.DOCUMENT, name).doc());
  }

  <T> List<T> parts(String name, Function<Message, T> reader) {
    return list(name, BsonTypes.DOCUMENT, each -> reader.apply(new Message(each.doc())));
  }

  List<String> texts(String name) {
    return list(name, BsonTypes.STRING, Value::string);
  }

  private <T> List<T> list(String name, byte type, Function<Value, T> reader) {
    List<T> list = new ArrayList<>();
    FieldCursor each = typed(doc.get(name), BsonTypes.ARRAY, name).doc().fields();
    while (each.next()) {
      list.add(reader.apply(typed(each.value(), type, name)));
    }
    return List.copyOf(list);
  }

  /** The value for {@link #bytes}. */
  static Value binary(byte[] bytes) {
    return bytes == null ? Value.MISSING : Value.binary(0, bytes);
  }

  private static Value typed(Value value, byte type, String name) {
    require(value.type() == type, name);
    return value;
  }

  static void require(boolean isValid, String name) {
    if (!isValid) {
      throw new TapdbException(ErrorCode.BAD_VALUE, "'" + name + "' is missing or not valid");
    }
  }
}
