// SPDX-License-Identifier: Apache-2.0
package io.tapdb.sim.life.model;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.Numbers;
import io.tapdb.document.bson.Value;
import java.util.List;

/**
 * The outcome of a request.
 *
 * @param host the member that was asked; empty if no primary was found, so that nothing was sent
 * @param body its answer; without one, only {@code errmsg} says why
 */
public record Reply(String host, Doc body) {
  static Reply missing(String host, String reason) {
    return new Reply(host, new DocWriter().put("errmsg", reason).build());
  }

  /** Whether the member has answered at all. */
  public boolean isAnswered() {
    return body.has("ok");
  }

  /** Whether the command succeeded, with all its writes and its write concern. */
  public boolean isOk() {
    return number("ok") == 1 && !body.has("writeErrors") && !body.has("writeConcernError");
  }

  /** The code of a failed command, or 0. */
  public int code() {
    return (int) number("code");
  }

  /** The value at a dotted path, which may be missing. */
  public Value get(String path) {
    return get(body, path);
  }

  private static Value get(Doc document, String path) {
    int dot = path.indexOf('.');
    if (dot < 0) {
      return document.get(path);
    }
    Value first = document.get(path.substring(0, dot));
    return get(
        first.isDocument() || first.isArray() ? first.doc() : Doc.EMPTY, path.substring(dot + 1));
  }

  /** The number at a dotted path, or 0. */
  public long number(String path) {
    return get(path).isNumber() ? Numbers.toLong(get(path)) : 0;
  }

  public boolean isTrue(String path) {
    return get(path).sameBytes(Value.TRUE);
  }

  /** The documents of the array at a dotted path, or none. */
  public List<Doc> documents(String path) {
    return get(path).isArray() ? get(path).doc().documents() : List.of();
  }

  /** The documents of a cursor's first or next batch. */
  public List<Doc> batch() {
    return documents(get("cursor.firstBatch").isArray() ? "cursor.firstBatch" : "cursor.nextBatch");
  }

  public boolean isFailedLogin() {
    return get("errmsg").toString().contains("the login failed");
  }

  @Override
  public String toString() {
    return host + " " + body.without("$clusterTime", "operationTime");
  }
}
