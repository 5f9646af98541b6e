// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.query;

import io.tapdb.document.Operation;
import io.tapdb.document.WorkMeter;
import io.tapdb.document.bson.BsonCheck;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Value;
import io.tapdb.document.expression.ParseContext;
import io.tapdb.document.validation.Validator;
import io.tapdb.engine.catalog.CollectionEntry;
import io.tapdb.engine.catalog.IndexEntry;
import io.tapdb.engine.catalog.ReadView;
import io.tapdb.engine.catalog.SearchIndexEntry;
import io.tapdb.engine.index.IndexKeys;
import io.tapdb.engine.index.KeyMeter;
import io.tapdb.engine.store.CollectionTotals;
import io.tapdb.engine.store.DamagedDataException;
import io.tapdb.engine.store.EntryCursor;
import io.tapdb.engine.store.KeyRange;
import io.tapdb.engine.store.Tables;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * Validates one collection: every record must be a document and have all its keys in every index,
 * the indexes must contain nothing else, and the collection's totals must count them. Documents
 * that its validator would refuse are counted, but are no damage.
 *
 * <p>Checksums over documents and indexes show whether the keys match. Only if they differ is each
 * key looked up, to report what is missing or too much.
 */
public final class Validation {
  private static final int MAX_FINDINGS = 100;
  private static final int MAX_EXAMPLES = 10;
  private static final int MAX_ID_BYTES = 256;
  private static final int MAX_DEPTH = 200;

  private final CollectionEntry collection;
  private final ReadView view;
  private final Operation operation;
  private final KeyChecksum[] expected;
  private final List<String> findings = new ArrayList<>();
  private final List<Doc> extra = new ArrayList<>();
  private final List<Doc> missing = new ArrayList<>();
  private final List<Value> corrupt = new ArrayList<>();

  /** Null if the collection has none. */
  private final Validator validator;

  private final List<String> examples = new ArrayList<>();
  private long nonCompliant;
  private long records;
  private long bytes;
  private long invalid;

  private Validation(CollectionEntry collection, ReadView view, ParseContext parsing) {
    this.collection = collection;
    this.view = view;
    this.operation = parsing.operation();
    Doc options = collection.options();
    this.validator =
        Validator.isActive(options) ? DefinitionParsing.validator(options, parsing) : null;
    this.expected = new KeyChecksum[collection.indexes().size()];
    Arrays.setAll(expected, i -> new KeyChecksum());
  }

  /** Validates the collection in that snapshot and returns the findings. */
  public static Doc run(CollectionEntry collection, ReadView view, ParseContext parsing) {
    Validation validation = new Validation(collection, view, parsing);
    CollectionTotals totals = view.snapshot().totals(collection.recordTable());
    validation.walk(validation::checkRecord);
    validation.checkTotals(totals);
    return validation.report();
  }

  /** The damage that {@link #run} finds, each with the collection's name; empty if it is valid. */
  public static List<String> errors(
      CollectionEntry collection, ReadView view, ParseContext parsing) {
    return errorsIn(run(collection, view, parsing));
  }

  /**
   * Adds what is wrong with search indexes, by their names. The collection stays valid, since they
   * are built again from it.
   */
  public static Doc withSearchIndexes(
      Doc report, CollectionEntry collection, Map<String, String> flaws) {
    List<String> warnings = report.get("warnings").doc().values(Value::string);
    flaws.forEach(
        (name, flaw) -> warnings.add("the search index '" + name + "' is built again: " + flaw));
    DocWriter all = new DocWriter().copyAllBut(report, "warnings").putTexts("warnings", warnings);
    all.openArray("searchIndexes");
    for (SearchIndexEntry index : collection.searchIndexes()) {
      all.addOpen()
          .put("name", index.name())
          .put("valid", !flaws.containsKey(index.name()))
          .close();
    }
    return all.close().build();
  }

  /** The damage in a report, each with the collection's name. */
  public static List<String> errorsIn(Doc report) {
    String namespace = report.get("ns").string();
    return report.get("errors").doc().values(each -> namespace + ": " + each.string());
  }

  /** The report for a collection that could not be read to its end, and so has no counts. */
  public static Doc ofUnreadable(CollectionEntry collection, DamagedDataException cause) {
    return new DocWriter()
        .put("ns", collection.namespace().toString())
        .put("uuid", collection.uuidValue())
        .put("valid", false)
        .put("repaired", false)
        .putTexts("warnings", List.of())
        .putDocs("extraIndexEntries", List.of())
        .putDocs("missingIndexEntries", List.of())
        .putDocs("corruptRecords", List.of())
        .putTexts("errors", List.of(cause.getMessage()))
        .build();
  }

  /**
   * Totals have no versions, so they say something about the snapshot only if the collection has
   * been neither written nor dropped since. A refill in memory changes them without a trace.
   */
  private void checkTotals(CollectionTotals totals) {
    boolean areOfSnapshot =
        !collection.isInMemory()
            && !totals.equals(CollectionTotals.NONE)
            && Long.compareUnsigned(totals.changed(), view.timestamp()) <= 0;
    if (areOfSnapshot && (totals.records() != records || totals.bytes() != bytes)) {
      find(
          ("it has " + records + " documents of " + bytes + " bytes")
              + (", but counts " + totals.records() + " of " + totals.bytes()));
    }
  }

  /** Called with each record. */
  private interface Visitor {
    void record(long recordId, byte[] record);
  }

  private void walk(Visitor visitor) {
    WorkMeter meter = operation.meter();
    try (EntryCursor cursor = view.snapshot().scan(collection.recordTable(), KeyRange.ALL, false)) {
      cursor.whileSkipping(operation::checkForInterrupt);
      while (cursor.next()) {
        byte[] record = cursor.value();
        meter.step();
        meter.count(record.length);
        visitor.record(Tables.recordId(cursor.key()), record);
      }
    }
  }

  private IndexKeys keysOf(IndexEntry index, Doc document) {
    WorkMeter meter = operation.meter();
    return index.keysOf(
        document,
        new KeyMeter() {
          @Override
          public void add(int length) {
            meter.step();
            meter.count(length);
          }

          @Override
          public WorkMeter work() {
            return meter;
          }
        });
  }

  private void checkRecord(long recordId, byte[] record) {
    records++;
    bytes += record.length;
    if (recordId <= 0) {
      find("record " + recordId + " has an id that is not valid");
    }
    String problem = BsonCheck.problem(record, 0, record.length, MAX_DEPTH);
    if (problem != null) {
      invalid++;
      note(corrupt, Value.of(recordId));
      find("record " + recordId + " is damaged: " + problem);
      return;
    }
    Doc document = new Doc(record);
    if (validator != null && !validator.accepts(document)) {
      noteNonCompliant(document.get("_id"));
    }
    for (int i = 0; i < expected.length; i++) {
      IndexEntry index = collection.indexes().get(i);
      if (!index.building()) {
        IndexKeys keys = keysOf(index, document);
        if (!index.knowsArraysOf(keys)) {
          find("index '" + index.name() + "' does not know of an array in record " + recordId);
        }
        for (IndexKeys.Key key : keys.keys()) {
          expected[i].add(key.bytes(), key.bytes().length, recordId);
        }
      }
    }
  }

  private void noteNonCompliant(Value id) {
    nonCompliant++;
    if (examples.size() < MAX_EXAMPLES && id.length() <= MAX_ID_BYTES) {
      examples.add(id.toString());
    }
  }

  private Value warnings() {
    DocWriter warnings = DocWriter.array();
    if (nonCompliant > 0) {
      warnings.add(
          "Detected one or more documents not compliant with the collection's schema, such as those with the _id "
              + String.join(", ", examples));
    }
    return warnings.buildArray();
  }

  /** Looks up the keys of all valid records. */
  private void checkKeys(IndexEntry index) {
    walk(
        (recordId, record) -> {
          if (BsonCheck.problem(record, 0, record.length, MAX_DEPTH) == null) {
            for (IndexKeys.Key key : keysOf(index, new Doc(record)).keys()) {
              checkKey(index, key.bytes(), recordId);
            }
          }
        });
  }

  private void checkKey(IndexEntry index, byte[] key, long recordId) {
    boolean point = Tables.kind(index.table()) == Tables.POINT;
    byte[] whole = point ? key : Arrays.copyOf(key, key.length + Long.BYTES);
    if (!point) {
      System.arraycopy(Tables.recordKey(recordId), 0, whole, key.length, Long.BYTES);
    }
    if (!(point
        ? pointsTo(index, key, recordId)
        : view.snapshot().hasPrefix(index.table(), whole))) {
      note(missing, entry(index, recordId));
      find("index '" + index.name() + "' lacks a key of record " + recordId);
    }
  }

  private boolean pointsTo(IndexEntry index, byte[] key, long recordId) {
    byte[] entry = view.snapshot().get(index.table(), key);
    return entry != null && Tables.recordId(entry, 0) == recordId;
  }

  /** Looks up the record of a key. */
  private void checkEntry(IndexEntry index, byte[] key, long recordId) {
    operation.meter().checkNow();
    byte[] record = view.snapshot().get(collection.recordTable(), Tables.recordKey(recordId));
    boolean isDue =
        record != null
            && BsonCheck.problem(record, 0, record.length, MAX_DEPTH) == null
            && keysOf(index, new Doc(record)).keys().stream()
                .anyMatch(each -> Arrays.equals(each.bytes(), key));
    if (!isDue) {
      note(extra, entry(index, recordId));
    }
  }

  private static Doc entry(IndexEntry index, long recordId) {
    return new DocWriter().put("indexName", index.name()).put("recordId", recordId).build();
  }

  private void find(String what) {
    note(findings, what);
  }

  private static <T> void note(List<T> list, T finding) {
    if (list.size() < MAX_FINDINGS) {
      list.add(finding);
    }
  }

  /** Called with each key, which is the first bytes of the array. */
  private interface KeyVisitor {
    void key(byte[] bytes, int length, long recordId);
  }

  private void walkKeys(IndexEntry index, KeyVisitor visitor) {
    boolean point = Tables.kind(index.table()) == Tables.POINT;
    long seen = 0;
    try (EntryCursor keys = view.snapshot().scan(index.table(), KeyRange.ALL, false)) {
      keys.whileSkipping(operation::checkForInterrupt);
      while (keys.next()) {
        byte[] key = keys.key();
        if (point) {
          visitor.key(key, key.length, Tables.recordId(keys.value(), 0));
        } else {
          visitor.key(key, key.length - Long.BYTES, Tables.recordId(key));
        }
        if (++seen % 1024 == 0) {
          operation.meter().checkNow();
        }
      }
    }
  }

  private Doc report() {
    DocWriter keysPerIndex = new DocWriter();
    DocWriter details = new DocWriter();
    for (int i = 0; i < expected.length; i++) {
      IndexEntry index = collection.indexes().get(i);
      if (index.building()) {
        continue;
      }
      KeyChecksum found = new KeyChecksum();
      walkKeys(index, found::add);
      long keys = found.count();
      boolean equal = found.isSame(expected[i]);
      if (!equal) {
        checkKeys(index);
        walkKeys(
            index,
            (key, length, recordId) -> checkEntry(index, Arrays.copyOf(key, length), recordId));
      }
      if (keys != expected[i].count()) {
        find(
            "index '"
                + index.name()
                + "' has "
                + keys
                + " keys, but the documents have "
                + expected[i].count());
      }
      if (!index.isSeriesOrder()) {
        keysPerIndex.put(index.name(), keys);
        details.open(index.name()).put("valid", equal).close();
      }
    }
    DocWriter report =
        new DocWriter()
            .put("ns", collection.namespace().toString())
            .put("uuid", collection.uuidValue())
            .put("nInvalidDocuments", invalid)
            .put("nNonCompliantDocuments", nonCompliant)
            .put("nrecords", records)
            .put("dataSize", bytes)
            .put("nIndexes", collection.shownIndexes().size())
            .put("keysPerIndex", keysPerIndex.build())
            .put("indexDetails", details.build())
            .put("valid", findings.isEmpty())
            .put("repaired", false)
            .put("warnings", warnings())
            .putDocs("extraIndexEntries", extra)
            .putDocs("missingIndexEntries", missing)
            .put("corruptRecords", Value.arrayOf(corrupt))
            .openArray("errors");
    findings.forEach(report::add);
    return report.close().build();
  }
}
