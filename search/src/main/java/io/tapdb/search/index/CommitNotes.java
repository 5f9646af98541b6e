// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.index;

import com.ibm.icu.util.VersionInfo;
import io.tapdb.document.bson.Doc;
import io.tapdb.engine.searchindex.IndexFiles;
import java.io.IOException;
import java.util.HexFormat;
import java.util.Map;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.SegmentInfos;
import org.apache.lucene.store.Directory;
import org.apache.lucene.util.Version;

/** Keeps the engine's note in a commit, with the version of what has made the index's terms. */
final class CommitNotes {
  /**
   * An index of another version of Lucene or ICU is built again. The last number is raised whenever
   * a schema makes other fields or terms of the same record.
   */
  static final String VERSION =
      Version.LATEST.major
          + "."
          + Version.LATEST.minor
          + "-"
          + VersionInfo.ICU_VERSION.getMajor()
          + "-1";

  private static final String VERSION_KEY = "version";
  private static final String NOTE_KEY = "note";

  private CommitNotes() {}

  static Map<String, String> of(Doc note) {
    return Map.of(VERSION_KEY, VERSION, NOTE_KEY, HexFormat.of().formatHex(note.toByteArray()));
  }

  /** The note of the last commit; empty if there is none. */
  static Doc read(Directory directory) throws IOException {
    if (!DirectoryReader.indexExists(directory)) {
      return Doc.EMPTY;
    }
    Map<String, String> data = SegmentInfos.readLatestCommit(directory).getUserData();
    if (!VERSION.equals(data.get(VERSION_KEY))) {
      throw new IndexFiles.Damaged("another release has written its files", null);
    }
    return new Doc(HexFormat.of().parseHex(data.get(NOTE_KEY)));
  }
}
