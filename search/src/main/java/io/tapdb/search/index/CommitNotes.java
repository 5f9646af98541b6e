// SPDX-License-Identifier: Apache-2.0
package io.tapdb.search.index;

import io.tapdb.document.bson.Doc;
import java.io.IOException;
import java.util.HexFormat;
import java.util.Map;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.SegmentInfos;
import org.apache.lucene.store.Directory;

/** Keeps the engine's note in a commit, with the version of what has made the index's terms. */
final class CommitNotes {

  private static final String VERSION_KEY = "version";
  private static final String NOTE_KEY = "note";

  private CommitNotes() {}

  static Map<String, String> of(Doc note, IndexVersion version) {
    return Map.of(
        VERSION_KEY, version.toString(), NOTE_KEY, HexFormat.of().formatHex(note.toByteArray()));
  }

  /** The note of the last commit; empty if there is none. */
  static Doc read(Directory directory) throws IOException {
    if (!DirectoryReader.indexExists(directory)) {
      return Doc.EMPTY;
    }
    return noteIn(SegmentInfos.readLatestCommit(directory).getUserData());
  }

  static IndexVersion versionIn(Map<String, String> data) throws IOException {
    return IndexVersion.parse(data.get(VERSION_KEY));
  }

  static Doc noteIn(Map<String, String> data) {
    return new Doc(HexFormat.of().parseHex(data.get(NOTE_KEY)));
  }
}
