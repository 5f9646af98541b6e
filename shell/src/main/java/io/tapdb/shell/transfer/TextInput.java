// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.transfer;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.SequenceInputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.Consumer;

/**
 * Converts the text of a file from any encoding to UTF-8.
 *
 * <p>ASCII bytes are the same in most encodings, so the encoding is detected only at the first
 * other byte, with a good part of the following text.
 */
final class TextInput extends InputStream {
  private static final int START = 1 << 16;
  private static final int SAMPLE = 1 << 20;

  /** One unreadable line in this many does not rule out an encoding. */
  private static final int FEW = 100;

  /** Text has at most one zero byte in this many. */
  private static final int MAX_ZEROS = 10;

  private final InputStream in;
  private final Consumer<String> notes;
  private byte[] ahead;
  private int position;
  private int plainEnd;
  private long line = 1;
  private boolean begun;
  private Charset charset;
  private InputStream decided;

  private TextInput(InputStream in, byte[] start, Consumer<String> notes) {
    this.in = in;
    this.ahead = start;
    this.notes = notes;
  }

  /**
   * Opens a text.
   *
   * @param named its encoding, or null to detect it
   * @param notes gets the chosen encoding, unless it is UTF-8
   * @throws IOException if it is not a text, or its encoding is unclear
   */
  static TextInput open(InputStream in, Charset named, Consumer<String> notes) throws IOException {
    byte[] start = in.readNBytes(START);
    TextInput text = new TextInput(in, start, notes);
    Encodings.Mark mark = Encodings.Mark.of(start);
    if (mark != null) {
      text.position = mark.length();
      text.decide(mark.charset());
    } else if (named != null) {
      text.decide(named);
    } else {
      checkIsText(start);
      text.lookAhead();
    }
    text.begun = true;
    return text;
  }

  private static void checkIsText(byte[] start) throws IOException {
    if (begins(start, 0x1f, 0x8b)) {
      throw new IOException("it is compressed; its name has to end with .gz");
    }
    if (begins(start, 'P', 'K', 3, 4)) {
      throw new IOException("it is a spreadsheet or an archive; save it as CSV first");
    }
  }

  private static boolean begins(byte[] start, int... bytes) {
    for (int i = 0; i < bytes.length; i++) {
      if (i >= start.length || (start[i] & 0xff) != bytes[i]) {
        return false;
      }
    }
    return true;
  }

  /** The name of the encoding. */
  String encoding() {
    return charset == null ? StandardCharsets.UTF_8.name() : charset.name();
  }

  /** Finds the length of the buffered text that is the same in every encoding. */
  private void lookAhead() throws IOException {
    plainEnd = position;
    while (plainEnd < ahead.length && ahead[plainEnd] > 0) {
      plainEnd++;
    }
    if (plainEnd < ahead.length) {
      choose();
    }
  }

  private void choose() throws IOException {
    if (ahead[plainEnd] == 0) {
      Charset wide = begun ? null : Encodings.wide(ahead);
      if (wide != null) {
        decide(wide);
        return;
      }
      if (count(ahead, ahead.length, 0) * MAX_ZEROS > ahead.length) {
        throw new IOException("it is not a text; --type names its type");
      }
    }
    byte[] more = in.readNBytes(SAMPLE);
    int known = ahead.length;
    ahead = Arrays.copyOf(ahead, known + more.length);
    System.arraycopy(more, 0, ahead, known, more.length);
    Encodings.Guess guess = Encodings.narrow(ahead);
    long at = line + lines(ahead, plainEnd);
    if (guess.charset() != null) {
      if (!guess.charset().equals(StandardCharsets.UTF_8)) {
        notes.accept(
            "line "
                + at
                + " is not UTF-8; the text is read as "
                + guess.evidence()
                + "; --encoding NAME names another encoding");
      }
      decide(guess.charset());
      return;
    }
    String doubt =
        guess.evidence().isEmpty()
            ? "line "
                + at
                + " is not text in a known encoding; --encoding NAME or --type settles it"
            : "line "
                + at
                + " is not UTF-8 but may be "
                + guess.evidence()
                + "; --encoding NAME settles it";
    if (!begun && !isRare()) {
      throw new IOException(doubt);
    }
    notes.accept(doubt);
    decide(StandardCharsets.UTF_8);
  }

  /**
   * Whether almost all buffered lines are valid UTF-8, so that a single one in another encoding
   * does not spoil them.
   */
  private boolean isRare() {
    long all = 0;
    long other = 0;
    boolean plain = true;
    for (byte b : ahead) {
      plain &= b >= 0;
      if (b == '\n') {
        all++;
        other += plain ? 0 : 1;
        plain = true;
      }
    }
    return other * FEW < all;
  }

  private static long lines(byte[] bytes, int end) {
    return count(bytes, end, '\n');
  }

  private static long count(byte[] bytes, int end, int which) {
    long count = 0;
    for (int i = 0; i < end; i++) {
      count += bytes[i] == which ? 1 : 0;
    }
    return count;
  }

  private void decide(Charset chosen) {
    charset = chosen;
    InputStream rest =
        new SequenceInputStream(
            new ByteArrayInputStream(ahead, position, ahead.length - position), in);
    decided =
        chosen.equals(StandardCharsets.UTF_8)
            ? rest
            : new Recoded(new InputStreamReader(rest, Encodings.decoder(chosen)));
    ahead = new byte[0];
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  @Override
  public int read(byte[] into, int offset, int length) throws IOException {
    if (decided == null && position == ahead.length) {
      line += lines(ahead, ahead.length);
      ahead = in.readNBytes(START);
      position = 0;
      if (ahead.length == 0) {
        return -1;
      }
      lookAhead();
    }
    if (decided != null) {
      return decided.read(into, offset, length);
    }
    int count = Math.min(length, plainEnd - position);
    System.arraycopy(ahead, position, into, offset, count);
    position += count;
    return count;
  }

  /** Converts text of another encoding to UTF-8. */
  private static final class Recoded extends InputStream {
    private final Reader reader;
    private final char[] letters = new char[START / 4];
    private byte[] bytes = new byte[0];
    private int position;

    Recoded(Reader reader) {
      this.reader = reader;
    }

    @Override
    public int read() throws IOException {
      return fill() ? bytes[position++] & 0xff : -1;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
      if (!fill()) {
        return -1;
      }
      int count = Math.min(length, bytes.length - position);
      System.arraycopy(bytes, position, into, offset, count);
      position += count;
      return count;
    }

    private boolean fill() throws IOException {
      while (position == bytes.length) {
        int count = reader.read(letters);
        if (count < 0) {
          return false;
        }
        bytes = new String(letters, 0, count).getBytes(StandardCharsets.UTF_8);
        position = 0;
      }
      return true;
    }
  }
}
