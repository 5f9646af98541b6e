// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.bson;

/**
 * A document that is asked for many more fields than it has, as a command is for its options. A
 * Bloom filter of one word, over the length and first letter of its names, answers for most missing
 * fields without a scan.
 */
final class OptionsDoc extends Doc {
  private final long names;
  private final String firstName;

  OptionsDoc(Doc plain) {
    super(plain.bytes(), plain.offset(), plain.length());
    long bits = 0;
    FieldCursor field = plain.fields();
    while (field.next()) {
      bits |= bitsOf(field.bytes(), field.nameStart(), field.nameLength());
    }
    this.names = bits;
    this.firstName = plain.firstName();
  }

  /** Outside ASCII, bytes are not characters, so such a name stands for any. */
  private static long bitsOf(byte[] bytes, int start, int length) {
    for (int i = start; i < start + length; i++) {
      if (bytes[i] < 0) {
        return -1;
      }
    }
    return bit(bytes[start], length);
  }

  private static long bit(int firstLetter, int length) {
    return 1L << ((firstLetter + 11 * length) & (Long.SIZE - 1));
  }

  private boolean mayHave(String name) {
    return name.isEmpty() || (names & bit(name.charAt(0), name.length())) != 0;
  }

  @Override
  public Value get(String name) {
    return mayHave(name) ? super.get(name) : Value.MISSING;
  }

  @Override
  public boolean has(String name) {
    return mayHave(name) && super.has(name);
  }

  @Override
  public String firstName() {
    return firstName;
  }
}
