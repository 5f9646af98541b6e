// SPDX-License-Identifier: Apache-2.0
package io.tapdb.driver;

import java.util.LinkedHashSet;
import java.util.Set;
import org.bson.BsonDocument;
import org.bson.BsonValue;

/** The server reported that a command failed, completely or in part. */
public class TapCommandException extends TapException {
  private static final long serialVersionUID = 1L;

  private final int code;
  private final String codeName;
  private final String errmsg;
  private final transient BsonDocument errInfo;
  private final transient BsonDocument reply;

  /**
   * Creates the exception from a reply.
   *
   * @param error the document with code, codeName and errmsg: the reply or a part of it
   * @param reply the whole reply
   */
  public TapCommandException(BsonDocument error, BsonDocument reply) {
    super(describe(error));
    this.code = codeOf(error);
    this.codeName = textOf(error, "codeName");
    this.errmsg = textOf(error, "errmsg");
    this.errInfo = error.getDocument("errInfo", new BsonDocument());
    this.reply = reply;
    addErrorLabels(labelsOf(reply));
  }

  private static String describe(BsonDocument error) {
    String name = textOf(error, "codeName");
    return textOf(error, "errmsg")
        + " (code "
        + codeOf(error)
        + (name.isEmpty() ? "" : ", " + name)
        + ")";
  }

  private static int codeOf(BsonDocument error) {
    BsonValue code = error.get("code");
    return code != null && code.isNumber() ? code.asNumber().intValue() : 0;
  }

  private static String textOf(BsonDocument error, String name) {
    BsonValue text = error.get(name);
    return text != null && text.isString() ? text.asString().getValue() : "";
  }

  private static Set<String> labelsOf(BsonDocument reply) {
    Set<String> labels = new LinkedHashSet<>();
    if (reply.get("errorLabels") != null && reply.get("errorLabels").isArray()) {
      for (BsonValue label : reply.getArray("errorLabels")) {
        labels.add(label.asString().getValue());
      }
    }
    return labels;
  }

  /** Returns the error code. */
  public final int code() {
    return code;
  }

  /** Returns the name of the error code, or an empty string if the server sent none. */
  public final String codeName() {
    return codeName;
  }

  /** Returns the server's error message. */
  public final String errmsg() {
    return errmsg;
  }

  /** Returns the details, such as why a document failed validation; empty if there are none. */
  public BsonDocument errInfo() {
    return errInfo;
  }

  /** Returns the whole reply. */
  public final BsonDocument reply() {
    return reply;
  }

  @Override
  public final Set<String> errorLabels() {
    return super.errorLabels();
  }
}
