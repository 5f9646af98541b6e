// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.request;

import io.tapdb.document.ErrorCode;
import io.tapdb.document.Namespace;
import io.tapdb.document.TapdbException;
import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;
import io.tapdb.document.bson.KeyWriter;
import io.tapdb.document.validation.Validator;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * How the writes of one request meet validators, and what they have to report. All reports of a
 * request share one budget, since a batch may have 100,000 invalid documents. Thread-safe.
 */
public final class ValidationRequest {
  private static final int REQUEST_BYTES = 4 << 20;
  private static final int ERROR_BYTES = 1 << 20;
  private static final int WARNING_BYTES = 8 << 10;
  private static final int MAX_WARNINGS = 100;

  /** A document that is not valid, and that the log should show. */
  public record Warning(Namespace namespace, Doc errInfo) {}

  /** Checks the documents of the {@code config} database. */
  @FunctionalInterface
  public interface ConfigCheck {
    /**
     * Returns the document to store.
     *
     * @param before its stored version; null for an insert
     */
    Doc admit(Namespace namespace, Doc before, Doc after);
  }

  /** A write may be planned more than once, and warns each time. */
  private record Subject(Namespace namespace, ByteBuffer id) {}

  private final boolean bypasses;
  private boolean keepsEmptyTimestamps;
  private ConfigCheck ofConfig = (namespace, before, document) -> document;
  private boolean isReplay;
  private int reported;
  private Map<Subject, Warning> warnings = Map.of();

  /**
   * Creates the request.
   *
   * @param bypasses whether validators are ignored
   */
  public ValidationRequest(boolean bypasses) {
    this(bypasses, false);
  }

  /**
   * The same for an insert that may restore a dump.
   *
   * @param keepsEmptyTimestamps whether {@code Timestamp(0, 0)} is stored as it is
   */
  public ValidationRequest(boolean bypasses, boolean keepsEmptyTimestamps) {
    this.bypasses = bypasses;
    this.keepsEmptyTimestamps = keepsEmptyTimestamps;
  }

  /**
   * Sets what checks the documents for the {@code config} database and returns them as they are
   * stored, before the first write. It cannot be bypassed.
   */
  public ValidationRequest checkingConfig(ConfigCheck check) {
    ofConfig = check;
    return this;
  }

  /** The document to store; one that the node would act on is refused if it is wrong. */
  public Doc checkConfig(Namespace namespace, Doc before, Doc after) {
    return namespace.database().equals("config") ? ofConfig.admit(namespace, before, after) : after;
  }

  /** Says, before the first write, whether documents and updates are those of oplog entries. */
  public ValidationRequest replaying(boolean replays) {
    isReplay = replays;
    return this;
  }

  /** Says, before the first write, that the documents have been stored elsewhere before. */
  public ValidationRequest keepingEmptyTimestamps() {
    keepsEmptyTimestamps = true;
    return this;
  }

  public boolean isReplay() {
    return isReplay;
  }

  public boolean keepsEmptyTimestamps() {
    return keepsEmptyTimestamps || isReplay;
  }

  public boolean bypasses() {
    return bypasses;
  }

  /**
   * The error for a document that is not valid; without {@code errInfo} once the budget is spent.
   */
  public synchronized TapdbException refusal(Validator validator, Doc document) {
    DocWriter details = new DocWriter();
    if (reported < REQUEST_BYTES) {
      details.put("errInfo", validator.explain(document, ERROR_BYTES));
      reported += details.size();
    }
    return new TapdbException(
        ErrorCode.DOCUMENT_VALIDATION_FAILURE, "Document failed validation", details.build());
  }

  /** Notes a document that is not valid, for the log. */
  public synchronized void warn(Namespace namespace, Validator validator, Doc document) {
    if (warnings.isEmpty()) {
      warnings = new LinkedHashMap<>();
    }
    if (warnings.size() < MAX_WARNINGS) {
      warnings.put(
          new Subject(namespace, ByteBuffer.wrap(KeyWriter.keyOf(document.get("_id")))),
          new Warning(namespace, validator.explain(document, WARNING_BYTES)));
    }
  }

  /** The first documents that were noted. */
  public synchronized List<Warning> warnings() {
    return warnings.isEmpty() ? List.of() : List.copyOf(warnings.values());
  }
}
