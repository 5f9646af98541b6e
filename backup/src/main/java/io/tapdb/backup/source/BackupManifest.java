// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backup.source;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.sync.OpTimeField;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What one backup consists of. The source sends it without name and checksums.
 *
 * @param name that of its file, without {@code .json}
 * @param takenBy a field that releases before 0.9.0 neither write nor mind
 * @param parts the stores in it, by {@link StoredFile#part}
 * @param omitted what the source has and the backup has not
 * @param details the {@link RecordedCollections}, the configuration, and what a partial backup
 *     selects
 */
public record BackupManifest(
    String name,
    TakenBy takenBy,
    Source source,
    End end,
    Content content,
    Map<String, Part> parts,
    List<StoredFile> files,
    List<String> omitted,
    Doc details) {

  /** The field of the details that says what a partial backup selects. */
  public static final String PARTIAL = "partial";

  /** The field in that one with the name of the set, which is empty for a standalone node. */
  public static final String PARTIAL_SET = "set";

  /** These files have a field of their own, which releases before 0.9.0 do not mind. */
  private static final String SEARCH_FILES = "searchFiles";

  static final String SOME_SEARCH_FILES = "the files of some search indexes";

  /** The source of a partial backup is the tool's own node, which cannot tell what it lacks. */
  private static final List<String> NOT_IN_A_PART =
      List.of(
          "what was not selected",
          "users and roles",
          "jobs",
          "links",
          "the set's configuration",
          "parameters");

  /**
   * The member that a backup was taken from.
   *
   * @param set empty for a standalone node
   * @param history equal for two sources only if they have the same oplog; empty if unknown
   * @param primary whether it took writes, and so knew all that were committed
   * @param store equal for two backups only if table files of the same name are the same
   * @param featureLevel what a version must support to read the data
   */
  public record Source(
      String set, String host, String history, boolean primary, long store, int featureLevel) {}

  /**
   * The moment of a backup.
   *
   * @param entry the last entry in it
   * @param writtenMillis when that entry was written
   * @param millis up to when no other was written, as far as the source knew
   */
  public record End(OpTime entry, long writtenMillis, long millis) {}

  /** The users' collections at about that moment, and the uncompressed size of the documents. */
  public record Content(long collections, long documents, long bytes) {}

  /** The files of one store: their format, and the last entry that they include. */
  public record Part(String format, OpTime at) {}

  /** The last entry in the files of the stable store; the oplog of the backup follows it. */
  public OpTime baseAt() {
    Part base = parts.get(StoredFile.BASE);
    return base == null ? OpTime.NULL : base.at();
  }

  /** Whether it has only a selection of its source. */
  public boolean isPartial() {
    return details.has(PARTIAL);
  }

  /** The size of all files. */
  public long bytes() {
    return files.stream().mapToLong(StoredFile::bytes).sum();
  }

  /** The files of one part. */
  public List<StoredFile> filesOf(String part) {
    return files.stream().filter(file -> file.part().equals(part)).toList();
  }

  public BackupManifest completed(
      String newName, TakenBy taker, List<StoredFile> fetched, Doc partial) {
    Doc all =
        partial.isEmpty()
            ? details
            : new DocWriter().put(PARTIAL, partial).copyAll(details).build();
    List<String> lacking = partial.isEmpty() ? omitted : NOT_IN_A_PART;
    return new BackupManifest(
        newName, taker, source, end, content, parts, List.copyOf(fetched), lacking, all);
  }

  /** The same without those search files, which {@link #omitted} then mentions. */
  public BackupManifest withoutSearchFiles(Predicate<StoredFile> unwanted) {
    List<StoredFile> kept =
        files.stream().filter(file -> !file.isDispensable() || !unwanted.test(file)).toList();
    if (kept.size() == files.size()) {
      return this;
    }
    List<String> lacking = new ArrayList<>(omitted);
    lacking.remove(SOME_SEARCH_FILES);
    lacking.add(
        kept.stream().anyMatch(StoredFile::isDispensable)
            ? SOME_SEARCH_FILES
            : "the files of search indexes");
    return new BackupManifest(name, takenBy, source, end, content, parts, kept, lacking, details);
  }

  /** All but the name and the details, as a document. */
  public Doc fields() {
    DocWriter all = new DocWriter().put("takenBy", takenBy.value()).open("source");
    all.put("set", source.set).put("host", source.host).put("history", source.history);
    all.put("primary", source.primary);
    all.put("store", source.store).put("featureLevel", source.featureLevel).close();
    OpTimeField.put(all.open("end"), "entry", end.entry);
    all.putDate("written", end.writtenMillis).putDate("time", end.millis).close();
    all.open("content").put("collections", content.collections);
    all.put("documents", content.documents).put("bytes", content.bytes).close().open("parts");
    parts.forEach(
        (part, of) ->
            OpTimeField.put(all.open(part).put("format", of.format), "at", of.at).close());
    all.close().putTexts("omitted", omitted).openArray("files");
    files.stream().filter(file -> !file.isDispensable()).forEach(file -> all.add(file.fields()));
    if (!filesOf(StoredFile.SEARCH).isEmpty()) {
      all.close().openArray(SEARCH_FILES);
      filesOf(StoredFile.SEARCH).forEach(file -> all.add(file.fields()));
    }
    return all.close().build();
  }

  /** Reads what {@link #fields} has written. */
  public static BackupManifest read(String name, Doc fields, Doc details) {
    Doc source = fields.get("source").doc();
    Doc end = fields.get("end").doc();
    Doc content = fields.get("content").doc();
    Map<String, Part> parts = new TreeMap<>();
    for (FieldCursor each = fields.get("parts").doc().fields(); each.next(); ) {
      Doc part = each.value().doc();
      parts.put(
          each.name(), new Part(part.get("format").string(), OpTimeField.read(part.get("at"))));
    }
    return new BackupManifest(
        name,
        TakenBy.read(fields.get("takenBy")),
        new Source(
            source.get("set").string(),
            source.get("host").string(),
            source.has("history") ? source.get("history").string() : "",
            source.get("primary").bool(),
            Numbers.toLong(source.get("store")),
            (int) Numbers.toLong(source.get("featureLevel"))),
        new End(
            OpTimeField.read(end.get("entry")),
            end.get("written").int64(),
            end.get("time").int64()),
        new Content(
            Numbers.toLong(content.get("collections")),
            Numbers.toLong(content.get("documents")),
            Numbers.toLong(content.get("bytes"))),
        parts,
        Stream.of("files", SEARCH_FILES)
            .filter(fields::has)
            .flatMap(field -> list(fields.get(field), file -> StoredFile.read(file.doc())).stream())
            .toList(),
        list(fields.get("omitted"), Value::string),
        details);
  }

  private static <T> List<T> list(Value array, Function<Value, T> reader) {
    List<T> all = new ArrayList<>();
    for (FieldCursor each = array.doc().fields(); each.next(); ) {
      all.add(reader.apply(each.value()));
    }
    return List.copyOf(all);
  }
}
