// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.changestream;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.FieldCursor;
import java.util.ArrayList;
import java.util.List;

/** Splits an event that is too large for a reply into fragments of whole fields. */
final class LargeEvent {
  /** The size of the largest document. */
  static final int MAX_BYTES = 16 << 20;

  /** The size of the largest event that is sent whole; as in MongoDB it has room for a document. */
  static final int MAX_WHOLE_BYTES = MAX_BYTES + (16 << 10);

  /** Room for the fields that every fragment has. */
  private static final int FRAME_BYTES = 256;

  private LargeEvent() {}

  static TapdbException tooLarge(int bytes, int max) {
    return new TapdbException(
        ErrorCode.BSON_OBJECT_TOO_LARGE,
        "a change event is "
            + bytes
            + " bytes long, at most "
            + max
            + " are possible; leave out fields with $project, or add"
            + " $changeStreamSplitLargeEvent as the last stage");
  }

  static TapdbException pathsTooLarge() {
    return new TapdbException(
        ErrorCode.BSON_OBJECT_TOO_LARGE,
        "the paths of the fields that an update has changed are too long for a change"
            + " event; continue after it with startAtOperationTime");
  }

  /**
   * The fragments of an event.
   *
   * @param place the place behind it, which is that of the last fragment
   */
  static List<Doc> split(Doc event, ResumeToken place, TokenForm form, int max) {
    List<DocWriter> parts = new ArrayList<>();
    DocWriter part = null;
    FieldCursor field = event.fields();
    while (field.next()) {
      int bytes = field.elementEnd() - field.elementStart();
      // a reply has room for the frame around the largest document
      if (bytes > max + FRAME_BYTES) {
        throw tooLarge(event.length(), max);
      }
      if (field.nameIs("_id")) {
        continue;
      }
      if (part == null || part.size() + bytes + FRAME_BYTES > max) {
        part = new DocWriter(bytes + FRAME_BYTES);
        parts.add(part);
      }
      part.copy(field);
    }
    List<Doc> fragments = new ArrayList<>();
    for (int i = 1; i <= parts.size(); i++) {
      ResumeToken behind =
          i == parts.size()
              ? place
              : new ResumeToken(place.timestamp(), place.number(), ResumeToken.Kind.FRAGMENT, i);
      Doc content = parts.get(i - 1).build();
      fragments.add(
          new DocWriter(content.length() + FRAME_BYTES)
              .put("_id", form.write(behind))
              .open("splitEvent")
              .put("fragment", i)
              .put("of", parts.size())
              .close()
              .copyAll(content)
              .build());
    }
    return fragments;
  }
}
