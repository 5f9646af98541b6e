// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.collation;

import static io.tapdb.document.QueryFixture.doc;
import static io.tapdb.document.QueryFixture.failsWith;
import static io.tapdb.document.QueryFixture.table;
import static io.tapdb.document.QueryFixture.value;
import static org.assertj.core.api.Assertions.assertThat;

import com.ibm.icu.util.VersionInfo;
import io.tapdb.document.bson.BsonOrder;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.KeyReader;
import io.tapdb.document.bson.KeyWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.testkit.Seeds;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The options of collations, their order, and the keys that indexes store for them. */
class CollationTest {
  private static Collation of(String spec) {
    return Collation.of(value(spec));
  }

  @Test
  void theSpecificationShowsEveryOptionWithTheDefaultsOfTheLocale() {
    assertThat(of("{strength: 2.0, locale: 'fr_CA'}").spec())
        .hasToString(
            doc("{locale: 'fr_CA', caseLevel: false, caseFirst: 'off', strength: 2,"
                    + " numericOrdering: false, alternate: 'non-ignorable', maxVariable: 'punct',"
                    + " normalization: false, backwards: true, version: '79.1'}")
                .toString());
    assertThat(of("{locale: 'da'}").spec().get("caseFirst").string()).isEqualTo("upper");
    assertThat(of("{locale: 'da', caseFirst: 'off'}").spec().get("caseFirst").string())
        .isEqualTo("off");
    assertThat(of("{locale: 'en', version: '69.1'}")).isEqualTo(of("{locale: 'en'}"));
    assertThat(of("{locale: 'en', strength: 3, version: '57.1'}")).isEqualTo(of("{locale: 'en'}"));
    assertThat(of("{locale: 'en', strength: 2}")).isNotEqualTo(of("{locale: 'en'}"));
    Seeds.forEach(
        40,
        random -> {
          Collation any = RandomCollations.collation(random);
          assertThat(Collation.of(Value.of(any.spec()))).isEqualTo(any);
        });
  }

  @Test
  void noSpecificationIsNotTheSimpleOne() {
    Collation inherited = of("{locale: 'en'}");
    assertThat(Collation.parse(Value.MISSING, inherited)).isSameAs(inherited);
    assertThat(Collation.parse(value("{}"), inherited)).isSameAs(inherited);
    assertThat(Collation.parse(value("{locale: 'simple'}"), inherited)).isSameAs(Collation.SIMPLE);
  }

  @Test
  void knowsTheLocalesThatPeopleUse() {
    String locales =
        "af ar be bg ca cs cy da de de_AT de@collation=phonebook de@collation=search el en en_US"
            + " en_US_POSIX es es@collation=traditional et fa fi fil fr fr_CA he hi hr hu id is it"
            + " ja ko lt lv nb nl nn pl pt ro ru sk sl sr sr_Latn sv th tr uk vi zh zh_Hant"
            + " zh@collation=stroke zh@collation=zhuyin ko@collation=unihan";
    for (String locale : locales.split(" ")) {
      assertThat(of("{locale: '" + locale + "'}").spec().get("locale").string()).isEqualTo(locale);
    }
  }

  @Test
  void refusesWhatIsNotValid() {
    for (String[] row :
        table(
            """
            'en' | 14 | expected type 'object'
            {strength: 1} | 40414 | collation.locale
            {locale: 1} | 14 | collation.locale
            {locale: ''} | 2 | no collation
            {locale: 'xx'} | 2 | no collation
            {locale: 'zh@collation=big5han'} | 2 | has dropped
            {locale: 'root'} | 2 | no collation
            {locale: 'de_DE'} | 2 | Did you mean 'de'?
            {locale: 'en-US'} | 2 | Did you mean 'en_US'?
            {locale: 'en@collation=none'} | 2 | Did you mean 'en'?
            {locale: 'en@colStrength=x'} | 2 | no collation
            {locale: 'simple', strength: 9} | 2 | from 1 to 5
            {locale: 'en', size: 1} | 40415 | collation.size
            {locale: 'en', strength: 0} | 2 | from 1 to 5
            {locale: 'en', strength: 6} | 2 | from 1 to 5
            {locale: 'en', strength: '1'} | 14 | collation.strength
            {locale: 'en', caseLevel: 1} | 14 | bool
            {locale: 'en', caseFirst: 'up'} | 2 | upper
            {locale: 'en', strength: 1, backwards: true} | 2 | backwards
            {locale: 'en', strength: 2, caseFirst: 'upper'} | 2 | caseLevel
            {locale: 'en', version: '1'} | 161 | 79.1
            """)) {
      assertThat(failsWith(Integer.parseInt(row[1]), row[0], () -> of(row[0]))).contains(row[2]);
    }
  }

  @Test
  void aMalformedLocaleIsAnErrorOfTheUser() {
    List<String> pieces = List.of("en", "_", "-", "US", "x", "u", "kn", "co", "@collation=", "1");
    Seeds.forEach(
        500,
        random -> {
          StringBuilder locale = new StringBuilder();
          random
              .ints(random.nextInt(9), 0, pieces.size())
              .forEach(i -> locale.append(pieces.get(i)));
          failsWith(
              2,
              locale.toString(),
              () -> of("{locale: '" + locale + "', strength: 1, backwards: true}"));
        });
  }

  @Test
  void ordersAsTheOptionsSay() {
    for (String[] row :
        table(
            """
            {locale: 'simple'} | 'B' | < | 'a'
            {locale: 'en'} | 'a' | < | 'A'
            {locale: 'en', caseFirst: 'upper'} | 'A' | < | 'a'
            {locale: 'en', strength: 2} | 'a' | = | 'A'
            {locale: 'en', strength: 2} | 'A' | < | 'á'
            {locale: 'en', strength: 1} | 'Á' | = | 'a'
            {locale: 'en', strength: 1, caseLevel: true} | 'á' | < | 'A'
            {locale: 'en'} | '10' | < | '9'
            {locale: 'en', numericOrdering: true} | '9' | < | '10'
            {locale: 'en', alternate: 'shifted'} | 'a-b' | = | 'ab'
            {locale: 'en', alternate: 'shifted', maxVariable: 'space'} | 'a-b' | < | 'a b'
            {locale: 'fr'} | 'coté' | < | 'côte'
            {locale: 'fr', backwards: true} | 'côte' | < | 'coté'
            {locale: 'sv'} | 'z' | < | 'ä'
            {locale: 'de@collation=phonebook', strength: 1} | 'Müller' | = | 'mueller'
            {locale: 'en', strength: 2} | {a: ['x', 1]} | = | {a: ['X', 1.0]}
            {locale: 'en', strength: 2} | {A: 'x'} | < | {a: 'x'}
            {locale: 'en', strength: 2} | {$symbol: 'x'} | = | 'X'
            {locale: 'en', strength: 2} | {$code: 'X'} | < | {$code: 'x'}
            """)) {
      assertThat(Integer.signum(of(row[0]).compare(value(row[1]), value(row[3]))))
          .as(String.join(" ", row))
          .isEqualTo(row[2].equals("<") ? -1 : 0);
    }
  }

  private static Value nested(RandomGenerator random, String prefix, int shape) {
    Value text = Value.of(prefix + RandomCollations.text(random, 3));
    return switch (shape) {
      case 0 -> Value.of(new DocWriter().put("a", text).put("b", random.nextInt(2)).build());
      case 1 -> DocWriter.array().add(text).add(RandomCollations.text(random, 1)).buildArray();
      default -> text;
    };
  }

  @Test
  void keysSortAsValuesCompare() {
    Seeds.forEach(
        3000,
        random -> {
          Collation collation = RandomCollations.collation(random);
          String prefix = RandomCollations.text(random, 2);
          int shape = random.nextInt(5);
          Value a = nested(random, prefix, shape);
          Value b = nested(random, prefix, shape);
          int order = Integer.signum(collation.compare(a, b));
          int[] others = {
            BsonOrder.compare(collation.comparable(a), collation.comparable(b)),
            Arrays.compareUnsigned(collation.keyOf(a), collation.keyOf(b)),
            Arrays.compareUnsigned(descending(collation, b), descending(collation, a))
          };
          assertThat(Arrays.stream(others).map(Integer::signum))
              .as("%s and %s by %s", a, b, collation)
              .containsOnly(order);
        });
  }

  private static byte[] descending(Collation collation, Value value) {
    return collation.write(new KeyWriter(), value, true).end().toByteArray();
  }

  @Test
  void onlyKeysWithoutStringsCanBeReadBack() {
    Collation collation = of("{locale: 'en'}");
    KeyWriter key = collation.write(new KeyWriter(), value("{a: 1.5}"), false);
    assertThat(KeyReader.canRestore(key.types())).isTrue();
    assertThat(KeyReader.canRestore(collation.write(key, value("['x']"), false).types())).isFalse();
  }

  /** If this fails after ICU was updated, existing indexes would be read wrongly. */
  @Test
  void theKeysOnDiskNeverChange() {
    assertThat(VersionInfo.ICU_VERSION.toString()).startsWith(Collation.VERSION + ".");
    Value text = Value.of("Müller-Øre 12, côté ß Жук 中文 한글 😀");
    for (String[] row :
        table(
            """
            {locale: 'en', strength: 2} | \
            2043534141334d050e474d3304141606042f475133044f4f04622cac540304fa04a4faf042047c2a\
            67b9068bc103040d4c5c014496409e3d8e44884570150004
            {locale: 'de@collation=phonebook', numericOrdering: true} | \
            204353334141334d050e474d3304100e06042f475133044f4f04622cac540304fa04a4faf042047c\
            2a67b9068bc103040d4c5c014446409e3e8e448845701501dcdcc0dcb8e0d3c5db120004
            {locale: 'zh', strength: 4, alternate: 'shifted'} | \
            20bdcdbbbbadc7c1c7ad1416a9c1cbadc9c9da2cac54039c4c8a67f42a67b9068bc1030d4c5c0145\
            4a419e408e0503701101dcc1dcbce0d3db0f0121050e1f041d060420041d041e041d0421041c0004
            """)) {
      assertThat(HexFormat.of().formatHex(of(row[0]).keyOf(text))).as(row[0]).isEqualTo(row[1]);
    }
  }

  @Test
  void aStringThatExpandsWithoutBoundIsRefused() {
    Collation collation = of("{locale: 'en'}");
    assertThat(collation.keyOf(Value.of("a".repeat(100_000)))).hasSizeLessThan(200_000);
    failsWith(146, "18 elements each", () -> collation.keyOf(Value.of("\ufdfa".repeat(200_000))));
  }

  /** Every member must be able to compute the keys of what any release has put into an index. */
  @Test
  void aStringWithManyCombiningMarksHasAKey() {
    Collation collation = of("{locale: 'en', normalization: true}");
    assertThat(collation.keyOf(Value.of("a" + "\u0301".repeat(20_000)))).isNotEmpty();
  }

  @Test
  void longRunsOfCombiningMarksAreRefusedUnlessTheyAreStored() {
    Collation collation = of("{locale: 'en'}");
    for (String marks : List.of("\u0f71\u0f71", "\u0301\u0316")) {
      assertThat(collation.keyOf(Value.of(("a" + marks.repeat(15)).repeat(300)))).isNotEmpty();
      Value tooMany = Value.of("a" + marks.repeat(1100));
      failsWith(146, "combining marks", () -> collation.keyOf(tooMany));
      assertThat(collation.forStored().keyOf(tooMany)).isNotEmpty();
    }
    assertThat(collation.forStored()).isEqualTo(collation);
  }

  @Test
  void threadsShareACollation() {
    Collation collation = of("{locale: 'en', numericOrdering: true}");
    assertThat(
            IntStream.range(0, 20_000)
                .parallel()
                .allMatch(i -> collation.compare(Value.of("é" + i), Value.of("E" + (i + 1))) < 0))
        .isTrue();
  }

  @Test
  void theOldSwedishOrderIsTakenUnderMongoDbsName() {
    Collation old = of("{locale: 'sv@collation=standard'}");
    assertThat(old).isEqualTo(of("{locale: 'sv@collation=traditional'}"));
    assertThat(old.compare(Value.of("wa"), Value.of("vb"))).isNegative();
    assertThat(of("{locale: 'sv'}").compare(Value.of("wa"), Value.of("vb"))).isPositive();
  }
}
