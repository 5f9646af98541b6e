// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.text.field;

import io.tapdb.document.TapdbException;
import io.tapdb.search.schema.Omissions;
import io.tapdb.search.schema.UnknownValues;
import io.tapdb.search.text.analysis.Analysis;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.lucene.analysis.Analyzer;
import org.apache.lucene.document.Document;
import org.apache.lucene.document.Field;

/**
 * Holds the fields of one record until it is known which of them fit. They are kept or left out in
 * groups, the most costly first.
 */
final class FieldGroups {
  /** What a field costs besides its text, in the unit of {@link Analysis#BUDGET}. */
  static final int FIELD_COST = 128;

  /** The cost that is left after groups were left out, so that this is not soon needed again. */
  private static final long LOW_WATER = Analysis.BUDGET / 8 * 7;

  private static final Comparator<Group> CHEAPEST_FIRST =
      Comparator.comparingDouble(group -> group.cost);

  /** What a group has of its path. A text with too many grams is still found by its words. */
  enum Content {
    VALUES,
    GRAMS,
    EMBEDDED_DOCUMENTS
  }

  /**
   * Identifies a group.
   *
   * @param within the group of the embedded documents that have the path; null for the root
   */
  record Key(Group within, String path, Content content) {}

  private final Map<Key, Group> groups = new LinkedHashMap<>();
  private final Omissions omissions;
  private double total;

  FieldGroups(Omissions omissions) {
    this.omissions = omissions;
  }

  /** Fields that are left out together, each with the document that it is for. */
  final class Group {
    private final Key key;

    /** Null unless its path is dynamic. */
    private final String mark;

    private List<Field> fields = new ArrayList<>(2);
    private List<Document> documents = new ArrayList<>(2);
    private double cost;
    private boolean leftOut;

    private Group(Key key, String mark) {
      this.key = key;
      this.mark = mark;
    }

    boolean isLeftOut() {
      return leftOut || (key.within() != null && key.within().isLeftOut());
    }

    void charge(double more) {
      if (isLeftOut()) {
        return;
      }
      // the growth of an analyzer can be infinite
      double bounded = more <= Analysis.BUDGET ? more : Analysis.BUDGET + 1;
      cost += bounded;
      total += bounded;
      if (total > Analysis.BUDGET) {
        shed();
      }
    }

    void add(Document document, Field field) {
      charge(FIELD_COST);
      if (!isLeftOut()) {
        fields.add(field);
        documents.add(document);
      }
    }

    void leaveOut(String reason) {
      omissions.add(
          key.path(), key.content() == Content.GRAMS ? "for autocomplete, " + reason : reason);
      leftOut = true;
      free();
      if (key.content() == Content.EMBEDDED_DOCUMENTS) {
        groups.values().stream().filter(Group::isLeftOut).forEach(Group::free);
      }
    }

    private void free() {
      total -= cost;
      cost = 0;
      fields = List.of();
      documents = List.of();
    }
  }

  /** The group with a key; the mark of its path is given if that is dynamic. */
  Group at(Key key, String mark) {
    return groups.computeIfAbsent(key, unused -> new Group(key, mark));
  }

  private List<Group> cheapestFirst() {
    return groups.values().stream().filter(group -> group.cost > 0).sorted(CHEAPEST_FIRST).toList();
  }

  private void shed() {
    for (Group group : cheapestFirst().reversed()) {
      if (total > LOW_WATER && !group.isLeftOut()) {
        group.leaveOut("it has too many values, or too much text");
      }
    }
  }

  boolean mayExceedVocabulary() {
    return total > Vocabulary.MAX_TERMS;
  }

  /** Leaves out the texts that have too many terms, or on which their analyzer gives up. */
  void analyze(Analyzer analyzer) {
    Vocabulary vocabulary = new Vocabulary(analyzer, mayExceedVocabulary());
    for (Group group : cheapestFirst()) {
      try {
        vocabulary.add(group.fields);
      } catch (TapdbException refused) {
        group.leaveOut(refused.getMessage());
      }
    }
  }

  /** Leaves out the dynamic paths for which there is no room, and returns their marks. */
  List<String> admit(DynamicPaths paths) {
    List<Group> dynamic =
        groups.values().stream()
            .filter(group -> group.mark != null && !group.fields.isEmpty())
            .toList();
    Set<String> marks = new LinkedHashSet<>();
    dynamic.forEach(group -> marks.add(group.mark));
    paths.admit(marks);
    List<String> refused = new ArrayList<>();
    for (Group group : dynamic) {
      if (!paths.has(group.mark)) {
        group.leaveOut("the index has more than " + DynamicPaths.COMMON + " dynamic fields");
        refused.add(group.mark);
      }
    }
    return refused;
  }

  /** Adds the fields that are kept to their documents, and marks of the others to the root. */
  void deliver(Document root) {
    for (Group group : groups.values()) {
      if (group.leftOut) {
        String path = group.key.path();
        UnknownValues.mark(
            root, group.key.content() == Content.GRAMS ? UnknownValues.gramsOf(path) : path);
      }
      for (int i = 0; i < group.fields.size(); i++) {
        group.documents.get(i).add(group.fields.get(i));
      }
    }
  }
}
