// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.text;

import java.text.Normalizer;
import java.util.BitSet;

/**
 * What separates words, and which letters count as the same.
 *
 * <p>The tables are those of Unicode 8.0 for the Basic Multilingual Plane. They are written out
 * because the JDK's grow with each release, while members on different JDKs must store equal terms.
 */
final class Characters {
  /** Dash, Hyphen, Pattern_Syntax, Quotation_Mark, Terminal_Punctuation and White_Space. */
  private static final BitSet DELIMITERS =
      ranges(
          """
          0-D 20-2F 3A-40 5B-5E 60 7B-7E 85 A0-A7 A9 AB-AE B0-B1 B6 BB BF D7 F7 37E 387 589-58A 5BE
          5C3 60C 61B 61E-61F 6D4 700-70A 70C 7F8-7F9 830-83E 85E 964-965 E5A-E5B F08 F0D-F12
          104A-104B 1361-1368 1400 166E 1680 16EB-16ED 1735-1736 17D4-17D6 17DA 1802-1806 1808-1809
          1944-1945 1AA8-1AAB 1B5A-1B5B 1B5D-1B5F 1C3B-1C3F 1C7E-1C7F 2000-200A 2010-2029 202F-203E
          2041-2053 2055-205F 207B 208B 2190-245F 2500-2775 2794-2BFF 2E00-2E7F 3000-3003 3008-3020
          3030 30A0 30FB A4FE-A4FF A60D-A60F A6F3-A6F7 A876-A877 A8CE-A8CF A92F A9C7-A9C9 AA5D-AA5F
          AADF AAF0-AAF1 ABEB FD3E-FD3F FE31-FE32 FE41-FE46 FE50-FE52 FE54-FE58 FE63 FF01-FF02 FF07
          FF0C-FF0E FF1A-FF1B FF1F FF61-FF65
          """);

  /** The property Diacritic, without the two ASCII characters that have it. */
  private static final BitSet DIACRITICS =
      ranges(
          """
          A8 AF B4 B7-B8 2B0-34E 350-357 35D-362 374-375 37A 384-385 483-487 559 591-5A1 5A3-5BD 5BF
          5C1-5C2 5C4 64B-652 657-658 6DF-6E0 6E5-6E6 6EA-6EC 730-74A 7A6-7B0 7EB-7F5 818-819
          8E3-8FE 93C 94D 951-954 971 9BC 9CD A3C A4D ABC ACD B3C B4D BCD C4D CBC CCD D4D DCA
          E47-E4C E4E EC8-ECC F18-F19 F35 F37 F39 F3E-F3F F82-F84 F86-F87 FC6 1037 1039-103A
          1063-1064 1069-106D 1087-108D 108F 109A-109B 135D-135F 1714 17C9-17D3 17DD 1939-193B
          1A75-1A7C 1A7F 1AB0-1ABE 1B34 1B44 1B6B-1B73 1BAA-1BAB 1C36-1C37 1C78-1C7D 1CD0-1CE8 1CED
          1CF4 1CF8-1CF9 1D2C-1D6A 1DC4-1DCF 1DF5 1DFC-1DFF 1FBD 1FBF-1FC1 1FCD-1FCF 1FDD-1FDF
          1FED-1FEF 1FFD-1FFE 2CEF-2CF1 2E2F 302A-302F 3099-309C 30FC A66F A67C-A67D A67F A69C-A69D
          A6F0-A6F1 A700-A721 A788-A78A A7F8-A7F9 A8C4 A8E0-A8F1 A92B-A92E A953 A9B3 A9C0 A9E5
          AA7B-AA7D AABF-AAC2 AAF6 AB5B-AB5F ABEC-ABED FB1E FE20-FE2F FF3E FF40 FF70 FF9E-FF9F FFE3
          """);

  /** The dotless i, and the ranges in which Unicode still adds letters that have a case. */
  private static final BitSet NOT_FOLDED = ranges("131 1C89-1C8F A7C0-A7F4 AB6C-AB6F");

  /**
   * Each letter without its diacritics, or 0 until it is first needed; races write equal values.
   */
  private static final char[] BASE_LETTERS = new char[Character.MAX_VALUE + 1];

  private static final char FIRST_NOT_ASCII = 128;

  private Characters() {}

  private static BitSet ranges(String table) {
    BitSet set = new BitSet();
    for (String range : table.strip().split("\\s+")) {
      String[] ends = range.split("-");
      set.set(Integer.parseInt(ends[0], 16), Integer.parseInt(ends[ends.length - 1], 16) + 1);
    }
    return set;
  }

  /** Whether the character separates words; in English the apostrophe does not. */
  static boolean isDelimiter(char character, TextLanguage language) {
    return DELIMITERS.get(character) && (character != '\'' || language != TextLanguage.ENGLISH);
  }

  /** The text in lower case, letter by letter. */
  static String foldCase(String text, TextLanguage language) {
    char[] letters = text.toCharArray();
    for (int i = 0; i < letters.length; i++) {
      char letter = letters[i];
      if (letter == 'I' && language == TextLanguage.TURKISH) {
        letters[i] = 'ı';
      } else if (!NOT_FOLDED.get(letter)) {
        // by way of the upper case, so that both forms of the Greek sigma meet
        letters[i] = Character.toLowerCase(Character.toUpperCase(letter));
      }
    }
    return new String(letters);
  }

  /** The text without accents and other diacritics. */
  static String stripDiacritics(String text) {
    char[] letters = text.toCharArray();
    int kept = 0;
    for (int i = 0; i < letters.length; i++) {
      char letter = letters[i];
      if (letter < FIRST_NOT_ASCII) {
        letters[kept++] = letter;
      } else if (!DIACRITICS.get(letter)) {
        letters[kept++] = baseLetter(letter);
      }
    }
    return new String(letters, 0, kept);
  }

  private static char baseLetter(char letter) {
    if (BASE_LETTERS[letter] == 0) {
      StringBuilder parts = new StringBuilder();
      Normalizer.normalize(String.valueOf(letter), Normalizer.Form.NFD)
          .chars()
          .filter(part -> !DIACRITICS.get(part))
          .forEach(parts::appendCodePoint);
      String base = Normalizer.normalize(parts, Normalizer.Form.NFC);
      BASE_LETTERS[letter] = base.length() == 1 ? base.charAt(0) : letter;
    }
    return BASE_LETTERS[letter];
  }
}
