// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text.analysis;

import io.tapdb.document.search.text.AnalyzerNames;
import org.apache.lucene.analysis.Analyzer;
import org.apache.lucene.analysis.ar.ArabicAnalyzer;
import org.apache.lucene.analysis.bg.BulgarianAnalyzer;
import org.apache.lucene.analysis.bn.BengaliAnalyzer;
import org.apache.lucene.analysis.br.BrazilianAnalyzer;
import org.apache.lucene.analysis.ca.CatalanAnalyzer;
import org.apache.lucene.analysis.cjk.CJKAnalyzer;
import org.apache.lucene.analysis.ckb.SoraniAnalyzer;
import org.apache.lucene.analysis.core.KeywordAnalyzer;
import org.apache.lucene.analysis.core.SimpleAnalyzer;
import org.apache.lucene.analysis.core.WhitespaceAnalyzer;
import org.apache.lucene.analysis.cz.CzechAnalyzer;
import org.apache.lucene.analysis.da.DanishAnalyzer;
import org.apache.lucene.analysis.de.GermanAnalyzer;
import org.apache.lucene.analysis.el.GreekAnalyzer;
import org.apache.lucene.analysis.en.EnglishAnalyzer;
import org.apache.lucene.analysis.es.SpanishAnalyzer;
import org.apache.lucene.analysis.eu.BasqueAnalyzer;
import org.apache.lucene.analysis.fa.PersianAnalyzer;
import org.apache.lucene.analysis.fi.FinnishAnalyzer;
import org.apache.lucene.analysis.fr.FrenchAnalyzer;
import org.apache.lucene.analysis.ga.IrishAnalyzer;
import org.apache.lucene.analysis.gl.GalicianAnalyzer;
import org.apache.lucene.analysis.hi.HindiAnalyzer;
import org.apache.lucene.analysis.hu.HungarianAnalyzer;
import org.apache.lucene.analysis.hy.ArmenianAnalyzer;
import org.apache.lucene.analysis.id.IndonesianAnalyzer;
import org.apache.lucene.analysis.it.ItalianAnalyzer;
import org.apache.lucene.analysis.lt.LithuanianAnalyzer;
import org.apache.lucene.analysis.lv.LatvianAnalyzer;
import org.apache.lucene.analysis.nl.DutchAnalyzer;
import org.apache.lucene.analysis.no.NorwegianAnalyzer;
import org.apache.lucene.analysis.pt.PortugueseAnalyzer;
import org.apache.lucene.analysis.ro.RomanianAnalyzer;
import org.apache.lucene.analysis.ru.RussianAnalyzer;
import org.apache.lucene.analysis.standard.StandardAnalyzer;
import org.apache.lucene.analysis.sv.SwedishAnalyzer;
import org.apache.lucene.analysis.th.ThaiAnalyzer;
import org.apache.lucene.analysis.tr.TurkishAnalyzer;

/** Lucene's analyzers under the names of {@link AnalyzerNames#BUILT_IN}. */
final class BuiltInAnalyzers {
  private BuiltInAnalyzers() {}

  static Analyzer named(String name) {
    return switch (name.substring(name.indexOf('.') + 1)) {
      case "standard" -> new StandardAnalyzer();
      case "simple" -> new SimpleAnalyzer();
      case "whitespace" -> new WhitespaceAnalyzer();
      case "keyword" -> new KeywordAnalyzer();
      case "arabic" -> new ArabicAnalyzer();
      case "armenian" -> new ArmenianAnalyzer();
      case "basque" -> new BasqueAnalyzer();
      case "bengali" -> new BengaliAnalyzer();
      case "brazilian" -> new BrazilianAnalyzer();
      case "bulgarian" -> new BulgarianAnalyzer();
      case "catalan" -> new CatalanAnalyzer();
      case "chinese", "cjk", "japanese", "korean" -> new CJKAnalyzer();
      case "czech" -> new CzechAnalyzer();
      case "danish" -> new DanishAnalyzer();
      case "dutch" -> new DutchAnalyzer();
      case "english" -> new EnglishAnalyzer();
      case "finnish" -> new FinnishAnalyzer();
      case "french" -> new FrenchAnalyzer();
      case "galician" -> new GalicianAnalyzer();
      case "german" -> new GermanAnalyzer();
      case "greek" -> new GreekAnalyzer();
      case "hindi" -> new HindiAnalyzer();
      case "hungarian" -> new HungarianAnalyzer();
      case "indonesian" -> new IndonesianAnalyzer();
      case "irish" -> new IrishAnalyzer();
      case "italian" -> new ItalianAnalyzer();
      case "latvian" -> new LatvianAnalyzer();
      case "lithuanian" -> new LithuanianAnalyzer();
      case "norwegian" -> new NorwegianAnalyzer();
      case "persian" -> new PersianAnalyzer();
      case "portuguese" -> new PortugueseAnalyzer();
      case "romanian" -> new RomanianAnalyzer();
      case "russian" -> new RussianAnalyzer();
      case "sorani" -> new SoraniAnalyzer();
      case "spanish" -> new SpanishAnalyzer();
      case "swedish" -> new SwedishAnalyzer();
      case "thai" -> new ThaiAnalyzer();
      case "turkish" -> new TurkishAnalyzer();
      default -> throw new IllegalStateException("no analyzer is called " + name);
    };
  }
}
