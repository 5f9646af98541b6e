// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.link.feed;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Value;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.oplog.OpTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;

/** Reads the fields of a request or message; whatever is malformed is a protocol error. */
record Fields(Doc document) {
  /** Checks the version, which every request and message has. */
  static void requireVersion(Value version) {
    if (version.type() != BsonTypes.INT32 || version.int32() != FeedMessage.VERSION) {
      throw new TapdbException(
          ErrorCode.COMMAND_NOT_SUPPORTED,
          "the two ends of the feed speak different versions of it: "
              + FeedMessage.VERSION
              + " and "
              + (version.isNumber() ? version : "none"));
    }
  }

  static TapdbException malformed(String name) {
    return new TapdbException(
        ErrorCode.PROTOCOL_ERROR, "the field '" + name + "' of a feed is missing or not valid");
  }

  static DocWriter put(DocWriter into, String name, OpTime opTime) {
    return into.open(name).putTimestamp("ts", opTime.timestamp()).put("t", opTime.term()).close();
  }

  static DocWriter putTexts(DocWriter into, String name, List<String> texts) {
    into.openArray(name);
    texts.forEach(into::add);
    return into.close();
  }

  static DocWriter putDocs(DocWriter into, String name, List<Doc> documents) {
    into.openArray(name);
    documents.forEach(into::add);
    return into.close();
  }

  boolean has(String name) {
    return document.has(name);
  }

  Value typed(String name, byte type) {
    return checked(name, document.get(name), type);
  }

  private static Value checked(String name, Value value, byte type) {
    if (value.type() != type) {
      throw malformed(name);
    }
    return value;
  }

  String text(String name) {
    return typed(name, BsonTypes.STRING).string();
  }

  /** A number that is not negative. */
  long count(String name) {
    long count = typed(name, BsonTypes.INT64).int64();
    if (count < 0) {
      throw malformed(name);
    }
    return count;
  }

  boolean flag(String name) {
    return typed(name, BsonTypes.BOOLEAN).bool();
  }

  Doc doc(String name) {
    return typed(name, BsonTypes.DOCUMENT).doc();
  }

  Fields in(String name) {
    return new Fields(doc(name));
  }

  /** The fields {@code ts} and {@code t} of this document. */
  OpTime opTime() {
    return new OpTime(
        typed("ts", BsonTypes.TIMESTAMP).int64(), typed("t", BsonTypes.INT64).int64());
  }

  /** Null if the field is missing. */
  UUID uuid(String name) {
    if (!has(name)) {
      return null;
    }
    Value uuid = typed(name, BsonTypes.BINARY);
    if (uuid.binaryData().length != 2 * Long.BYTES) {
      throw malformed(name);
    }
    return CollectionEntry.uuidOf(uuid);
  }

  <E extends Enum<E>> E choice(String name, E[] all) {
    String chosen = text(name);
    return Arrays.stream(all)
        .filter(each -> each.name().equals(chosen))
        .findFirst()
        .orElseThrow(() -> malformed(name));
  }

  List<String> texts(String name) {
    return list(name, each -> checked(name, each, BsonTypes.STRING).string());
  }

  List<Doc> docs(String name) {
    return each(name, Fields::document);
  }

  <T> List<T> each(String name, Function<Fields, T> reader) {
    return list(
        name, each -> reader.apply(new Fields(checked(name, each, BsonTypes.DOCUMENT).doc())));
  }

  private <T> List<T> list(String name, Function<Value, T> reader) {
    List<T> all = new ArrayList<>();
    FieldCursor element = typed(name, BsonTypes.ARRAY).doc().fields();
    while (element.next()) {
      all.add(reader.apply(element.value()));
    }
    return all;
  }
}
