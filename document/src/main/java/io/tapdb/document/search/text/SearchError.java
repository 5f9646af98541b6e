// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.search.text;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.TapdbException;

/** Makes the error for a mistake in a definition or a search, which has one code in MongoDB. */
public final class SearchError {
  private SearchError() {}

  public static TapdbException of(String message) {
    return new TapdbException(ErrorCode.UNKNOWN_ERROR, message);
  }
}
