// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.collation;

import com.ibm.icu.text.CollationElementIterator;
import com.ibm.icu.text.Collator;
import com.ibm.icu.text.RawCollationKey;
import com.ibm.icu.text.RuleBasedCollator;
import com.ibm.icu.util.ULocale;
import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.BsonOrder;
import io.tapdb.document.bson.BsonTypes;
import io.tapdb.document.bson.Value;
import io.tapdb.invariant.io.LargeBuffers;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Pattern;

/** The order of strings that ICU defines for a locale and options. Thread-safe. */
final class IcuOrder implements Comparator<Value> {
  /** Keeps keywords that set options, and names on which ICU fails, away from it. */
  private static final Pattern LOCALE =
      Pattern.compile("[A-Za-z]{2,3}([_-][A-Za-z0-9]{2,8}){0,3}(@collation=[a-z0-9]{1,20})?");

  /** Collations of MongoDB that this version of ICU lacks. */
  private static final List<String> REMOVED =
      List.of("zh@collation=gb2312han", "zh@collation=big5han");

  /** ICU's constants for the strengths 1 to 5. */
  private static final List<Integer> STRENGTHS =
      List.of(
          Collator.PRIMARY,
          Collator.SECONDARY,
          Collator.TERTIARY,
          Collator.QUATERNARY,
          Collator.IDENTICAL);

  /** A collator keeps buffers that grow with its input, so it is not reused after this length. */
  private static final int LONG_TEXT = 16 * 1024;

  /** ICU holds all elements of a string at once, and one character can expand to 18 of them. */
  private static final int MAX_ELEMENTS = 2_000_000;

  private static final int WORK_PER_BYTE = 32;

  private final RuleBasedCollator original;
  private final CollationOptions options;
  private final boolean limitsMarks;
  private final WorkMeter meter;

  /** A shared collator would make threads wait for its lock, so each use takes a copy from here. */
  private final Queue<RuleBasedCollator> idle;

  IcuOrder(CollationOptions given) {
    original = collatorOf(given.locale());
    given.values().forEach(this::set);
    options = new CollationOptions(given.locale(), settings());
    checkCombination();
    original.freeze();
    limitsMarks = true;
    meter = WorkMeter.NONE;
    idle = new ConcurrentLinkedQueue<>();
  }

  private IcuOrder(IcuOrder same, boolean limitsMarks, WorkMeter meter) {
    this.original = same.original;
    this.options = same.options;
    this.idle = same.idle;
    this.limitsMarks = limitsMarks;
    this.meter = meter;
  }

  /** The same order without the limit of {@link MarkRuns}. */
  IcuOrder withoutLimit() {
    return new IcuOrder(this, false, meter);
  }

  IcuOrder metered(WorkMeter other) {
    return new IcuOrder(this, limitsMarks, other);
  }

  private static RuleBasedCollator collatorOf(String locale) {
    if (REMOVED.contains(locale)) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE,
          "Field 'locale' is invalid: ICU has dropped the collation "
              + Value.of(locale)
              + ", and no other has its order; 'zh' sorts by pinyin, 'zh@collation=stroke' by strokes");
    }
    String nearest = "";
    if (LOCALE.matcher(locale).matches()) {
      Collator collator = Collator.getInstance(new ULocale(locale));
      nearest = collator.getLocale(ULocale.VALID_LOCALE).getName();
      if (nearest.equals(locale)) {
        return (RuleBasedCollator) collator.cloneAsThawed();
      }
    }
    throw new TapdbException(
        ErrorCode.BAD_VALUE,
        "Field 'locale' is invalid: there is no collation for "
            + Value.of(locale)
            + (nearest.isEmpty() || nearest.startsWith("@")
                ? ""
                : ". Did you mean '" + nearest + "'?"));
  }

  private void set(String name, Object value) {
    switch (name) {
      case "caseLevel" -> original.setCaseLevel((Boolean) value);
      case "caseFirst" -> {
        original.setUpperCaseFirst(false);
        original.setLowerCaseFirst(value.equals("lower"));
        if (value.equals("upper")) {
          original.setUpperCaseFirst(true);
        }
      }
      case "strength" -> original.setStrength(STRENGTHS.get((Integer) value - 1));
      case "numericOrdering" -> original.setNumericCollation((Boolean) value);
      case "alternate" -> original.setAlternateHandlingShifted(value.equals("shifted"));
      case "maxVariable" ->
          original.setMaxVariable(
              value.equals("space")
                  ? Collator.ReorderCodes.SPACE
                  : Collator.ReorderCodes.PUNCTUATION);
      case "normalization" ->
          original.setDecomposition(
              (Boolean) value ? Collator.CANONICAL_DECOMPOSITION : Collator.NO_DECOMPOSITION);
      case "backwards" -> original.setFrenchCollation((Boolean) value);
      default -> throw new IllegalStateException("not an option of collations: " + name);
    }
  }

  private Map<String, Object> settings() {
    Map<String, Object> all = new LinkedHashMap<>();
    all.put("caseLevel", original.isCaseLevel());
    all.put(
        "caseFirst",
        original.isUpperCaseFirst() ? "upper" : original.isLowerCaseFirst() ? "lower" : "off");
    all.put("strength", STRENGTHS.indexOf(original.getStrength()) + 1);
    all.put("numericOrdering", original.getNumericCollation());
    all.put("alternate", original.isAlternateHandlingShifted() ? "shifted" : "non-ignorable");
    all.put(
        "maxVariable",
        original.getMaxVariable() == Collator.ReorderCodes.SPACE ? "space" : "punct");
    all.put("normalization", original.getDecomposition() != Collator.NO_DECOMPOSITION);
    all.put("backwards", original.isFrenchCollation());
    return all;
  }

  private void checkCombination() {
    if (original.isFrenchCollation() && original.getStrength() == Collator.PRIMARY) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE,
          "'backwards' is invalid with 'strength' of 1 in: " + options.describe());
    }
    if ((original.isUpperCaseFirst() || original.isLowerCaseFirst())
        && !original.isCaseLevel()
        && original.getStrength() < Collator.TERTIARY) {
      throw new TapdbException(
          ErrorCode.BAD_VALUE,
          "'caseFirst' is invalid unless 'caseLevel' is on or 'strength' is greater than 2 in: "
              + options.describe());
    }
  }

  /** Every option, including those that the locale decided. */
  CollationOptions options() {
    return options;
  }

  /** Compares sort keys: ICU's direct comparison does not always agree with those in an index. */
  @Override
  public int compare(Value a, Value b) {
    return a.sameBytes(b) ? 0 : BsonOrder.compare(sortKey(a), sortKey(b));
  }

  /** The sort key of a string, as a string of bytes that are not UTF-8. */
  Value sortKey(Value string) {
    return meter.call((long) WORK_PER_BYTE * string.length(), () -> computeKey(string));
  }

  private Value computeKey(Value string) {
    if (limitsMarks && string.length() > MarkRuns.SAFE_BYTES) {
      MarkRuns.check(string.string());
    }
    boolean isLong = string.length() > LONG_TEXT;
    if (isLong) {
      checkLength(string);
    }
    RuleBasedCollator collator = isLong ? null : idle.poll();
    if (collator == null) {
      collator = original.cloneAsThawed();
    }
    RawCollationKey key = collator.getRawCollationKey(string.string(), null);
    if (!isLong) {
      idle.add(collator);
    }
    // like a BSON string, the key ends with a zero byte
    byte[] bytes =
        ByteBuffer.wrap(LargeBuffers.allocate(4 + key.size))
            .order(ByteOrder.LITTLE_ENDIAN)
            .putInt(key.size)
            .put(key.bytes, 0, key.size)
            .array();
    return Value.of(BsonTypes.STRING, bytes, 0, bytes.length);
  }

  private void checkLength(Value string) {
    CollationElementIterator elements = original.getCollationElementIterator(string.string());
    for (int count = 0; elements.next() != CollationElementIterator.NULLORDER; count++) {
      if (count == MAX_ELEMENTS) {
        throw new TapdbException(
            ErrorCode.EXCEEDED_MEMORY_LIMIT,
            "a string of "
                + (string.length() - 5)
                + " bytes is too long to be compared with a collation; the limit is about "
                + MAX_ELEMENTS
                + " characters");
      }
    }
  }
}
