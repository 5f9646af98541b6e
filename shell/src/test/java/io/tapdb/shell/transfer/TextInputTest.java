// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TextInputTest {
  private final List<String> notes = new ArrayList<>();

  private String read(byte[] bytes, String encoding) throws IOException {
    Charset named = encoding == null ? null : Charset.forName(encoding);
    TextInput in = TextInput.open(new ByteArrayInputStream(bytes), named, notes::add);
    return new String(in.readAllBytes(), StandardCharsets.UTF_8);
  }

  private static byte[] bytes(String text, String encoding) {
    return text.getBytes(Charset.forName(encoding));
  }

  private static byte[] join(byte[]... parts) {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    for (byte[] part : parts) {
      all.writeBytes(part);
    }
    return all.toByteArray();
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
  void readsUnicodeWithAndWithoutMark(String encoding) throws IOException {
    String text = "name,town\nJürgen,Köln\n北京,🙂\n".repeat(9000);

    assertThat(read(bytes("\ufeff" + text, encoding), null).equals(text)).isTrue();
    if (!encoding.startsWith("UTF-32")) {
      assertThat(read(bytes(text, encoding), null).equals(text)).isTrue();
    }
    assertThat(notes).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "windows-1252, 'Ort;Straße;Name\nMünchen;Bäckergasse;Jörg\nKöln;Große Allee;Änne\n'",
    "windows-1252, 'id,name\n1,José\n'",
    "windows-1252, 'Prénom;Ville\nHélène;Sète\n'",
    "windows-1251, 'имя,город\nОльга,Казань\nИван,Москва\nСергей,Омск\n'",
    "windows-1253, 'όνομα,πόλη\nΓιώργος,Αθήνα\nΜαρία,Πάτρα\n'",
    "Shift_JIS, '名前,都市\n山田太郎,東京\n鈴木花子,大阪\nサトウ,なごや\n'",
    "GB18030, '姓名,城市\n李伟,北京\n王芳,上海\n张敏,广州\n'"
  })
  void findsLegacyEncodingsAndSaysSo(String encoding, String text) throws IOException {
    assertThat(read(bytes(text, encoding), null)).isEqualTo(text);
    assertThat(notes)
        .singleElement()
        .asString()
        .matches("line [12] is not UTF-8; the text is read as .*; --encoding NAME names another.*");
  }

  @Test
  void refusesWhatIsUnclearNamingLineAndOption() throws IOException {
    byte[] polish = bytes("id,miasto\n1,Rome\n2,Łódź\n", "windows-1250");

    assertThatThrownBy(() -> read(polish, null))
        .hasMessageStartingWith("line 3 is not UTF-8 but may be ")
        .hasMessageContaining("(£ód")
        .hasMessageEndingWith("; --encoding NAME settles it");
    assertThat(read(polish, "windows-1250")).isEqualTo("id,miasto\n1,Rome\n2,Łódź\n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          windows-1254 | Ürün;Şehir~Çay;Muğla     | windows-1254 (Şehir) or windows-1252 (Þehir)
          windows-1254 | Ürün~Bu satir otuz harften daha uzun bir Şehir~Çay;Muğla | windows-1254 (… daha uzun bir Şehir) or windows-1252 (… daha uzun bir Þehir)
          """)
  void aRefusalShowsWhereTheReadingsDiffer(String encoding, String text, String readings) {
    assertThatThrownBy(() -> read(bytes(text.replace('~', '\n'), encoding), null))
        .hasMessageContaining("may be " + readings + "; --encoding");
  }

  @Test
  void aStrayByteDoesNotTurnUtf8IntoSomethingElse() throws IOException {
    byte[] good = bytes("Zoë,Müller\n", "UTF-8");
    byte[] mixed = join(good, bytes("José\n", "windows-1252"), good);

    TextInput in = TextInput.open(new ByteArrayInputStream(mixed), null, notes::add);

    assertThat(in.readAllBytes()).isEqualTo(mixed);
    assertThat(in.encoding()).isEqualTo("UTF-8");
    assertThat(notes).isEmpty();
  }

  @Test
  void choosesWhereTheFirstLetterOutsideAsciiStands() throws IOException {
    byte[] plain = new byte[300_000];
    Arrays.fill(plain, (byte) 'x');
    for (int i = 99; i < plain.length; i += 100) {
      plain[i] = '\n';
    }

    assertThat(read(join(plain, bytes("José\n", "windows-1252")), null)).endsWith("x\nJosé\n");
    assertThat(notes).singleElement().asString().startsWith("line 3001 is not UTF-8; ");
    assertThat(read(join(plain, bytes("José\n", "UTF-8")), null)).endsWith("x\nJosé\n");
  }

  @Test
  void rejectsFilesThatAreNotText() throws IOException {
    assertThatThrownBy(() -> read(new byte[] {'P', 'K', 3, 4, 0}, null))
        .hasMessageContaining("save it as CSV");
    try (InputStream program = TextInput.class.getResourceAsStream("TextInput.class")) {
      byte[] bytes = program.readAllBytes();
      assertThatThrownBy(() -> read(bytes, null))
          .hasMessageContaining(" is not text in a known encoding");
    }
    assertThatThrownBy(() -> read(new byte[] {0x1f, (byte) 0x8b, 8}, null))
        .hasMessageContaining(".gz");
  }
}
