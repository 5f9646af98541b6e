// SPDX-License-Identifier: Apache-2.0
package io.tapdb.commands.health;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.replica.health.Finding;
import io.tapdb.replica.port.TransportSecurity.Expiry;

/** A certificate that expires soon is a warning, and one that has expired is a problem. */
final class CertificateFinding {
  private static final String SOON = "certificateExpiresSoon";

  private CertificateFinding() {}

  /**
   * The warning or the problem.
   *
   * @param host the member; empty if the node is in no set
   */
  static Finding of(String host, Expiry expiry) {
    boolean isOver = expiry.daysLeft() < 0;
    String text =
        "the certificate '"
            + expiry.subject()
            + "', which "
            + (host.isEmpty() ? "this member" : host)
            + (isOver ? " needs, expired at " : " needs, expires at ")
            + expiry.notAfter()
            + (isOver ? ", so new TLS connections fail" : ", and new TLS connections will fail")
            + ": replace its file, which the node rereads without a restart";
    DocWriter facts =
        new DocWriter()
            .put("host", host)
            .put("subject", expiry.subject())
            .putDate("notAfter", expiry.notAfter().toEpochMilli())
            .put("daysLeft", expiry.daysLeft());
    return new Finding(isOver ? "certificateExpired" : SOON, text, facts.build());
  }

  static boolean isWarning(Finding finding) {
    return finding.problem().equals(SOON);
  }
}
