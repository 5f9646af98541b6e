// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.searchindex;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.engine.catalog.SearchIndexEntry;

/**
 * A search index of which no version answers on this member.
 *
 * @param newSince the timestamp of the earliest definition of it that this engine has met; 0 if it
 *     has answered here before
 * @param failed whether its build has failed, even if that is being tried again
 * @param progress how much of its build is done, from 0 to 1
 */
public record IndexGap(
    Namespace collection, String name, String id, long newSince, boolean failed, double progress) {
  /** The field of an error with the id of the index whose files this member lacks. */
  public static final String FIELD = "searchIndexId";

  /** The error of a search that is right, and fails only for the files of this member. */
  static TapdbException error(SearchIndexEntry index, String message) {
    return new TapdbException(
        ErrorCode.UNKNOWN_ERROR, message, new DocWriter().put(FIELD, index.id()).build());
  }
}
