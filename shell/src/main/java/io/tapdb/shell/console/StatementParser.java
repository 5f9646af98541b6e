// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.console;

import java.util.List;
import org.jline.reader.EOFError;
import org.jline.reader.ParsedLine;
import org.jline.reader.Parser;

/** Tells the line editor whether a statement is complete, and which word is at the cursor. */
record StatementParser(Completeness completeness) implements Parser {
  @Override
  public ParsedLine parse(String line, int cursor, ParseContext context) {
    if (context == ParseContext.ACCEPT_LINE && !completeness.isComplete(line)) {
      throw new EOFError(-1, cursor, "The statement is incomplete");
    }
    return Word.at(line, cursor);
  }

  /**
   * The identifier that ends at the cursor.
   *
   * @param line the whole input
   * @param cursor position of the cursor
   * @param word the identifier as typed so far
   */
  record Word(String line, int cursor, String word) implements ParsedLine {
    static Word at(String line, int cursor) {
      int start = cursor;
      while (start > 0 && Character.isJavaIdentifierPart(line.charAt(start - 1))) {
        start--;
      }
      return new Word(line, cursor, line.substring(start, cursor));
    }

    @Override
    public int wordCursor() {
      return word.length();
    }

    @Override
    public int wordIndex() {
      return 0;
    }

    @Override
    public List<String> words() {
      return List.of(word);
    }
  }
}
