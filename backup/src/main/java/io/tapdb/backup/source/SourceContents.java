// SPDX-License-Identifier: Apache-2.0
package io.tapdb.backup.source;

import io.tapdb.document.Namespace;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.Listings;
import io.tapdb.engine.searchindex.SearchFileName;
import io.tapdb.engine.store.Checkpoint;
import io.tapdb.engine.store.MemoryImage;
import io.tapdb.oplog.OpTime;
import io.tapdb.replica.data.BsonDocuments;
import io.tapdb.replica.data.NodeData;
import io.tapdb.replica.member.Membership;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Describes what a node holds, for the description of a backup. */
public final class SourceContents {
  private SourceContents() {}

  /** The description of a backup with those checkpoints. */
  static BackupManifest describe(
      NodeData data,
      Membership member,
      BackupManifest.Source source,
      BackupManifest.End end,
      Map<String, Checkpoint> checkpoints) {
    Map<String, BackupManifest.Part> parts = new TreeMap<>();
    List<StoredFile> files = new ArrayList<>();
    checkpoints.forEach(
        (part, checkpoint) -> {
          parts.put(part, new BackupManifest.Part(checkpoint.format(), checkpoint.at()));
          checkpoint
              .files()
              .forEach(file -> files.add(new StoredFile(part, file.name(), file.length(), "")));
        });
    DocWriter details = new DocWriter();
    member
        .view()
        .config()
        .ifPresent(config -> details.put("configuration", BsonDocuments.bytes(config.toBson())));
    BackupManifest.Content content = count(data.engine().listings());
    Checkpoint base = checkpoints.get(StoredFile.BASE);
    RecordedCollections.write(
        data.engine().listings(), base == null ? OpTime.NULL : base.at(), end.entry(), details);
    List<String> omitted =
        member.isInSet()
            ? List.of(
                "the set's configuration",
                "parameters",
                "rollback files",
                "the database local of other members")
            : List.of("parameters");
    List<String> all = new ArrayList<>(omitted);
    if (checkpoints.get(StoredFile.MEMORY) instanceof MemoryImage image) {
      for (Namespace each : data.engine().memory().incompleteIn(image)) {
        all.add("the documents of " + each + ", which the source has lost from its memory");
      }
    }
    int searchIndexes =
        data.engine().databases().catalog().all().stream()
            .mapToInt(each -> each.searchIndexes().size())
            .sum();
    if (SearchFileName.byIndex(files, StoredFile::name).size() < searchIndexes) {
      all.add(BackupManifest.SOME_SEARCH_FILES);
    }
    return new BackupManifest(
        "", TakenBy.UNKNOWN, source, end, content, parts, files, all, details.build());
  }

  /** The size of the users' collections. */
  public static BackupManifest.Content count(Listings listings) {
    long collections = 0;
    long documents = 0;
    long bytes = 0;
    for (String database : listings.databases()) {
      for (Doc listed : listings.collectionsOf(database)) {
        Namespace name = new Namespace(database, listed.get("name").string());
        Listings.Size size = name.isReserved() ? null : listings.sizeOf(name);
        if (size != null) {
          collections++;
          documents += size.documents();
          bytes += size.bytes();
        }
      }
    }
    return new BackupManifest.Content(collections, documents, bytes);
  }
}
