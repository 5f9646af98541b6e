// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.packages;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * What a class file refers to (JVMS 4.4).
 *
 * @param classes the names of the classes that it links to, with dots
 * @param strings its string constants, which may name classes for reflection
 */
record ConstantPool(List<String> classes, List<String> strings) {
  private static final int MAGIC_AND_VERSION = 8;
  private static final int UTF8 = 1;
  private static final int LONG = 5;
  private static final int DOUBLE = 6;
  private static final int CLASS = 7;
  private static final int STRING = 8;

  /** The bytes of an entry, by its tag. */
  private static final int[] SIZES = {
    0, 0, 0, 4, 4, 8, 8, 2, 2, 4, 4, 4, 4, 0, 0, 3, 2, 4, 4, 2, 2
  };

  static ConstantPool of(byte[] classFile) throws IOException {
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(classFile));
    in.skipNBytes(MAGIC_AND_VERSION);
    String[] texts = new String[in.readUnsignedShort()];
    List<Integer> classes = new ArrayList<>();
    List<Integer> strings = new ArrayList<>();
    int index = 1;
    while (index < texts.length) {
      int tag = in.readUnsignedByte();
      switch (tag) {
        case UTF8 -> texts[index] = in.readUTF();
        case CLASS -> classes.add(in.readUnsignedShort());
        case STRING -> strings.add(in.readUnsignedShort());
        default -> in.skipNBytes(SIZES[tag]);
      }
      index += tag == LONG || tag == DOUBLE ? 2 : 1;
    }
    return new ConstantPool(
        classes.stream()
            .map(at -> texts[at])
            .filter(name -> !name.matches("\\[+[A-Z]"))
            .map(name -> name.replaceAll("^\\[+L|;$", "").replace('/', '.'))
            .toList(),
        strings.stream().map(at -> texts[at]).toList());
  }
}
