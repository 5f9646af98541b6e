// SPDX-License-Identifier: Apache-2.0
package io.tapdb.election.message;

import io.tapdb.election.config.ConfigVersion;
import io.tapdb.oplog.OpTime;
import java.util.Optional;
import org.bson.BsonBoolean;
import org.bson.BsonDateTime;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonInt64;
import org.bson.BsonObjectId;
import org.bson.BsonString;
import org.bson.BsonTimestamp;
import org.bson.BsonValue;
import org.bson.types.ObjectId;

/** Reads the fields of a received message, or writes those of a new one. */
record MessageFields(BsonDocument document) {
  static MessageFields empty() {
    return new MessageFields(new BsonDocument());
  }

  String text(String name) {
    BsonValue value = required(name);
    if (!value.isString()) {
      throw new MessageException("'" + name + "' must be a string");
    }
    return value.asString().getValue();
  }

  String text(String name, String otherwise) {
    return document.containsKey(name) ? text(name) : otherwise;
  }

  long int64(String name) {
    BsonValue value = required(name);
    if (!value.isNumber()) {
      throw new MessageException("'" + name + "' must be a number");
    }
    return value.asNumber().longValue();
  }

  long int64(String name, long otherwise) {
    return document.containsKey(name) ? int64(name) : otherwise;
  }

  /** A number that must fit an {@code int}. */
  int int32(String name, int otherwise) {
    long value = int64(name, otherwise);
    if (value != (int) value) {
      throw new MessageException("'" + name + "' is out of range");
    }
    return (int) value;
  }

  boolean bool(String name) {
    BsonValue value = document.get(name);
    if (value != null && !value.isBoolean()) {
      throw new MessageException("'" + name + "' must be true or false");
    }
    return value != null && value.asBoolean().getValue();
  }

  Optional<BsonDocument> inner(String name) {
    BsonValue value = document.get(name);
    if (value != null && !value.isDocument()) {
      throw new MessageException("'" + name + "' must be an object");
    }
    return Optional.ofNullable(value).map(BsonValue::asDocument);
  }

  Optional<ObjectId> objectId(String name) {
    BsonValue value = document.get(name);
    if (value != null && !value.isObjectId()) {
      throw new MessageException("'" + name + "' must be an object id");
    }
    return Optional.ofNullable(value).map(id -> id.asObjectId().getValue());
  }

  OpTime opTime(String name) {
    return inner(name)
        .map(
            inner ->
                new OpTime(
                    new MessageFields(inner).timestamp("ts"), new MessageFields(inner).int64("t")))
        .orElse(OpTime.NULL);
  }

  Position position(String opTime, String wallTime) {
    OpTime read = opTime(opTime);
    return read.equals(OpTime.NULL) ? Position.NONE : new Position(read, date(wallTime));
  }

  long timestamp(String name) {
    BsonValue value = document.get(name);
    if (value != null && !value.isTimestamp()) {
      throw new MessageException("'" + name + "' must be a timestamp");
    }
    return value == null ? 0 : value.asTimestamp().getValue();
  }

  ConfigVersion configVersion() {
    return new ConfigVersion(
        int32("configVersion", ConfigVersion.NONE.version()),
        int64("configTerm", ConfigVersion.NO_TERM));
  }

  MessageFields put(String name, String value) {
    document.append(name, new BsonString(value));
    return this;
  }

  MessageFields put(String name, long value) {
    document.append(name, new BsonInt64(value));
    return this;
  }

  MessageFields put(String name, int value) {
    document.append(name, new BsonInt32(value));
    return this;
  }

  MessageFields put(String name, boolean value) {
    document.append(name, BsonBoolean.valueOf(value));
    return this;
  }

  MessageFields put(String name, BsonDocument value) {
    document.append(name, value);
    return this;
  }

  MessageFields put(String name, Optional<ObjectId> value) {
    value.ifPresent(id -> document.append(name, new BsonObjectId(id)));
    return this;
  }

  MessageFields putTimestamp(String name, long value) {
    document.append(name, new BsonTimestamp(value));
    return this;
  }

  MessageFields put(String name, OpTime value) {
    return put(name, empty().putTimestamp("ts", value.timestamp()).put("t", value.term()).document);
  }

  MessageFields putIfAny(String name, OpTime value) {
    return value.equals(OpTime.NULL) ? this : put(name, value);
  }

  MessageFields put(ConfigVersion version) {
    return put("configVersion", version.version()).put("configTerm", version.term());
  }

  MessageFields put(String opTime, String wallTime, Position value) {
    put(opTime, value.opTime());
    document.append(wallTime, new BsonDateTime(value.wallMillis()));
    return this;
  }

  private long date(String name) {
    BsonValue value = required(name);
    if (!value.isDateTime()) {
      throw new MessageException("'" + name + "' must be a date");
    }
    return value.asDateTime().getValue();
  }

  private BsonValue required(String name) {
    BsonValue value = document.get(name);
    if (value == null) {
      throw new MessageException("'" + name + "' is missing");
    }
    return value;
  }
}
