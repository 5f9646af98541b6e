// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.auth.audit;

import io.tapdb.document.bson.Doc;
import io.tapdb.document.bson.DocWriter;

/**
 * What happened, without who did it and how it ended.
 *
 * @param type the kind of event, by which filters select it
 * @param details the {@code param} of its line
 */
record AuditEvent(String type, Doc details) {
  AuditEvent(String type, DocWriter details) {
    this(type, details.build());
  }
}
