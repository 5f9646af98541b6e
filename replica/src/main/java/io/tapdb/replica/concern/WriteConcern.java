// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.concern;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * When a write is acknowledged to the client.
 *
 * @param who which members must have it
 * @param journaling where it must be durable
 * @param timeoutMillis how long the client waits, 0 for no limit
 * @param provenance where this concern comes from
 */
public record WriteConcern(
    Who who, Journaling journaling, long timeoutMillis, Provenance provenance) {

  /** The members that must have a write. */
  public sealed interface Who {
    /** At least this number of data-bearing members. */
    record Members(int count) implements Who {}

    /** A majority of the voters, so that the write cannot be rolled back. */
    record Majority() implements Who {}

    /** The members that a custom mode of the configuration selects by tags. */
    record Mode(String name) implements Who {}

    /** Members with at least so many different values of each tag: a mode without a name. */
    record Tags(Map<String, Integer> counts) implements Who {}
  }

  /** Where a write must be durable. */
  public enum Journaling {
    /** Not specified: on this member. */
    UNSAID,
    /** On each member that counts towards {@code w}. */
    YES,
    /** Nowhere. */
    NO
  }

  /** Where a write concern comes from. */
  public enum Provenance {
    CLIENT("clientSupplied"),
    IMPLICIT("implicitDefault"),
    CUSTOM("customDefault");

    private final String shown;

    Provenance(String shown) {
      this.shown = shown;
    }

    /** The public name. */
    public String shown() {
      return shown;
    }
  }

  /** Acknowledged once it is durable on this member: the default of a standalone node. */
  public static final WriteConcern DEFAULT =
      new WriteConcern(new Who.Members(1), Journaling.UNSAID, 0, Provenance.IMPLICIT);

  /** Acknowledged once it cannot be rolled back. */
  public static final WriteConcern MAJORITY =
      new WriteConcern(new Who.Majority(), Journaling.UNSAID, 0, Provenance.IMPLICIT);

  private static final int MAX_MEMBERS = 50;
  private static final int MAX_TAGS = 100;

  /**
   * Parses the {@code writeConcern} field of a command.
   *
   * @param otherwise the write concern that supplies missing values
   * @throws TapdbException naming the invalid part
   */
  public static WriteConcern parse(Value value, WriteConcern otherwise) {
    if (value.isMissing()) {
      return otherwise;
    }
    if (!value.isDocument()) {
      throw wrongType("writeConcern", value, "object");
    }
    Who who = otherwise.who();
    Journaling journaling = Journaling.UNSAID;
    long timeout = 0;
    FieldCursor field = value.doc().fields();
    while (field.next()) {
      switch (field.name()) {
        case "w" -> who = who(field.value());
        case "j", "fsync" -> journaling = journaling(field.name(), field.value(), journaling);
        case "wtimeout" -> timeout = timeout(field.value());
        case "provenance", "wOpTime", "wNumNodes", "wElectionId", "getLastError" -> {}
        default ->
            throw new TapdbException(
                ErrorCode.IDL_UNKNOWN_FIELD, "unrecognized write concern field: " + field.name());
      }
    }
    return new WriteConcern(who, journaling, timeout, Provenance.CLIENT);
  }

  /**
   * Refuses what a standalone node cannot satisfy.
   *
   * @throws TapdbException if other members are required
   */
  public WriteConcern checkAlone() {
    if (who instanceof Who.Mode mode) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE,
          "cannot use non-majority 'w' mode \""
              + mode.name()
              + "\" when a host is not a member of a replica set");
    }
    if (who instanceof Who.Tags) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE, "cannot use tags as 'w' when a host is not replicated");
    }
    if (who instanceof Who.Members members && members.count() > 1) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE, "cannot use 'w' > 1 when a host is not replicated");
    }
    return this;
  }

  /** Whether the client wants an acknowledgement at all. */
  public boolean acknowledged() {
    return !(who instanceof Who.Members members && members.count() == 0);
  }

  /** Whether the write must be durable on this member. */
  public boolean journaled() {
    return journaling != Journaling.NO;
  }

  /** Whether it depends on this member only. */
  public boolean isOwn() {
    return who instanceof Who.Members members && members.count() <= 1;
  }

  public WriteConcern withTimeout(long millis) {
    return new WriteConcern(who, journaling, millis, provenance);
  }

  public WriteConcern withProvenance(Provenance other) {
    return new WriteConcern(who, journaling, timeoutMillis, other);
  }

  /** The public form. */
  public Doc shown() {
    return write(new DocWriter(64)).put("provenance", provenance.shown()).build();
  }

  /**
   * The form in which it is stored and set.
   *
   * @throws TapdbException for tags, which members of older versions could not read
   */
  public Doc toDoc() {
    if (who instanceof Who.Tags) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE,
          "tags cannot be a default write concern; give them a name in settings.getLastErrorModes");
    }
    return write(new DocWriter(64)).build();
  }

  private DocWriter write(DocWriter into) {
    switch (who) {
      case Who.Members members -> into.put("w", members.count());
      case Who.Majority majority -> into.put("w", "majority");
      case Who.Mode mode -> into.put("w", mode.name());
      case Who.Tags tags -> {
        into.open("w");
        tags.counts().forEach((tag, count) -> into.put(tag, count.longValue()));
        into.close();
      }
    }
    if (journaling != Journaling.UNSAID) {
      into.put("j", journaling == Journaling.YES);
    }
    return into.putCount("wtimeout", timeoutMillis);
  }

  private static Who who(Value w) {
    if (w.isString()) {
      return w.string().equals("majority") ? new Who.Majority() : new Who.Mode(w.string());
    }
    if (w.isNullish()) {
      return new Who.Mode("");
    }
    if (w.isDocument()) {
      return tags(w.doc());
    }
    if (!w.isNumber()) {
      throw new TapdbException(
          ErrorCode.FAILED_TO_PARSE,
          "w has to be a number, string, or object, but is " + BsonTypes.name(w.type()));
    }
    long members = Numbers.toOption(w);
    if (Numbers.isNaN(w) || members < 0 || members > MAX_MEMBERS) {
      throw new TapdbException(
          ErrorCode.FAILED_TO_PARSE,
          "w has to be a non-negative number and not greater than " + MAX_MEMBERS);
    }
    return new Who.Members((int) members);
  }

  private static Who tags(Doc given) {
    if (given.isEmpty()
        || given.size() > MAX_TAGS
        || !given.values().stream().allMatch(Value::isNumber)) {
      throw new TapdbException(
          ErrorCode.FAILED_TO_PARSE,
          "an object as w has to have 1 to " + MAX_TAGS + " tags, each with a number");
    }
    Map<String, Integer> counts = new LinkedHashMap<>();
    FieldCursor tag = given.fields();
    while (tag.next()) {
      counts.put(tag.name(), Math.clamp(Numbers.toOption(tag.value()), 1, Integer.MAX_VALUE));
    }
    return new Who.Tags(Collections.unmodifiableMap(counts));
  }

  /** Either of {@code j} and {@code fsync} is enough to ask for the disk. */
  private static Journaling journaling(String name, Value flag, Journaling otherwise) {
    if (flag.isNullish()) {
      return otherwise;
    }
    if (!flag.isNumber() && flag.type() != BsonTypes.BOOLEAN) {
      throw wrongType("writeConcern." + name, flag, "bool");
    }
    boolean set = flag.isNumber() ? Numbers.toDouble(flag) != 0 : flag.bool();
    return set || otherwise == Journaling.YES ? Journaling.YES : Journaling.NO;
  }

  /** As in MongoDB, what is no number sets no limit, not even the text of one. */
  private static long timeout(Value value) {
    return value.isNumber() ? Math.clamp(Numbers.toOption(value), 0, Integer.MAX_VALUE) : 0;
  }

  private static TapdbException wrongType(String name, Value value, String expected) {
    return new TapdbException(
        ErrorCode.TYPE_MISMATCH,
        "BSON field '"
            + name
            + "' is the wrong type '"
            + BsonTypes.name(value.type())
            + "', expected type '"
            + expected
            + "'");
  }
}
