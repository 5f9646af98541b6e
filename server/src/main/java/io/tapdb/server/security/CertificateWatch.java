// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.security;

import io.tapdb.document.bson.DocWriter;
import io.tapdb.replica.port.NodeLog;
import io.tapdb.replica.port.TransportSecurity.Expiry;
import io.tapdb.server.config.SecurityOptions;
import io.tapdb.server.config.SecuritySetting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import javax.security.auth.x500.X500Principal;

/**
 * Keeps the TLS files of a node current: reads them again on request and when they have changed,
 * and warns before a certificate expires and when a revocation list has. Files that cannot be used
 * leave the old ones in force. Thread-safe.
 */
final class CertificateWatch {
  private static final int LOG_ROTATED = 7312210;
  private static final int LOG_NOT_ROTATED = 7312211;
  private static final int LOG_EXPIRES = 7312212;
  private static final int LOG_LIST_EXPIRED = 7312216;
  private static final int LOG_LIST_FOREIGN = 7312217;
  private static final Duration RETRY = Duration.ofMinutes(1);
  private static final Duration REMINDER = Duration.ofDays(1);

  private final SecurityOptions options;
  private final LongSupplier warningDays;

  /** The certificates that the parameters add to those of members. */
  private final MemberRule otherMembers;

  private final InstantSource clock;
  private final NodeLog log;
  private volatile TlsFiles files;

  /** What the files looked like before they were last read. */
  private List<Object> stamps;

  /** When to read files again that could not be used; a certificate may not be valid yet. */
  private Instant retryAt = Instant.MAX;

  private Instant remindAt = Instant.MIN;
  private Instant remindOfListAt = Instant.MIN;

  CertificateWatch(
      SecurityOptions options,
      LongSupplier warningDays,
      MemberRule otherMembers,
      InstantSource clock,
      NodeLog log)
      throws IOException {
    this.options = options;
    this.warningDays = warningDays;
    this.otherMembers = otherMembers;
    this.clock = clock;
    this.log = log;
    stamps = stamps();
    files = read();
    warnOfForeignLists();
    warnOfExpiry();
  }

  private TlsFiles read() throws IOException {
    TlsFiles read = new TlsFiles(options, clock.instant());
    checkMembership(read, read.members());
    return read;
  }

  private void checkMembership(TlsFiles read, MemberRule members) throws IOException {
    if (!options.clusterAuthMode().takesCertificates()) {
      return;
    }
    for (X509Certificate own : read.ownCertificates()) {
      if (!members.matches(own) && !otherMembers.matches(own)) {
        throw new IOException(
            "the certificate of '"
                + own.getSubjectX500Principal().getName()
                + "' would not be taken for a member's: all certificates of members need the"
                + " same O, OU and DC, or what net.tls.clusterAuthX509 or an override names");
      }
    }
  }

  TlsFiles files() {
    return files;
  }

  /** Reads the files again; if that fails, nothing has changed. */
  synchronized void rotate() throws IOException {
    List<Object> before = stamps();
    TlsFiles read = read();
    // a wrong file would shut the members out, and make members of the clients that resemble it
    checkMembership(read, files.members());
    files = read;
    stamps = before;
    retryAt = Instant.MAX;
    remindAt = Instant.MIN;
    remindOfListAt = Instant.MIN;
    warnOfForeignLists();
    log.info(
        NodeLog.Component.NETWORK,
        LOG_ROTATED,
        "Certificates rotated",
        describe(files.certificate()));
    warnOfExpiry();
  }

  /** Does what is due; called every few seconds. */
  synchronized void look() {
    List<Object> present = stamps();
    boolean changed = !present.equals(stamps);
    if (changed || clock.instant().isAfter(retryAt)) {
      try {
        rotate();
      } catch (IOException unusable) {
        stamps = present;
        retryAt = clock.instant().plus(RETRY);
        if (changed) {
          log.warn(
              NodeLog.Component.NETWORK,
              LOG_NOT_ROTATED,
              "TLS files have changed but cannot be used; the old ones stay in force",
              new DocWriter().put("error", unusable.getMessage()));
        }
      }
    }
    warnOfExpiry();
  }

  private List<Object> stamps() {
    return TlsFiles.FILES.stream().filter(options::has).map(this::stamp).toList();
  }

  private Object stamp(SecuritySetting file) {
    try {
      BasicFileAttributes found =
          Files.readAttributes(options.file(file), BasicFileAttributes.class);
      return Arrays.asList(found.fileKey(), found.size(), found.lastModifiedTime());
    } catch (IOException missing) {
      return List.of();
    }
  }

  /** Whole days until a certificate expires; negative once it has. */
  long daysLeft(X509Certificate certificate) {
    return daysUntil(TlsFiles.end(certificate));
  }

  /** The same for the revocation list that expires first, if there is one. */
  Optional<Long> daysLeftOfLists() {
    return files.revoked().firstToExpire().map(list -> daysUntil(RevocationLists.end(list)));
  }

  private long daysUntil(Instant end) {
    long seconds = Duration.between(clock.instant(), end).toSeconds();
    return Math.floorDiv(seconds, Duration.ofDays(1).toSeconds());
  }

  boolean expiresSoon(X509Certificate certificate) {
    return daysLeft(certificate) < warningDays.getAsLong();
  }

  /** The certificate that expires first, if that is soon or past. */
  Optional<Expiry> expiring() {
    X509Certificate first = files.firstToExpire();
    String subject = first.getSubjectX500Principal().getName();
    return expiresSoon(first)
        ? Optional.of(new Expiry(subject, TlsFiles.end(first), daysLeft(first)))
        : Optional.empty();
  }

  private void warnOfExpiry() {
    X509Certificate first = files.firstToExpire();
    if (expiresSoon(first) && clock.instant().isAfter(remindAt)) {
      remindAt = clock.instant().plus(REMINDER);
      log.warn(
          NodeLog.Component.NETWORK,
          LOG_EXPIRES,
          "A certificate of this node expires soon or has expired; replace its file",
          describe(first));
    }
    files.revoked().firstToExpire().ifPresent(this::warnIfExpired);
  }

  /** It stays in force: to refuse all certificates would also part the members from each other. */
  private void warnIfExpired(X509CRL list) {
    Instant now = clock.instant();
    if (now.isAfter(RevocationLists.end(list)) && now.isAfter(remindOfListAt)) {
      remindOfListAt = now.plus(REMINDER);
      log.warn(
          NodeLog.Component.NETWORK,
          LOG_LIST_EXPIRED,
          "A revocation list has expired, so certificates that were revoked since are accepted;"
              + " replace its file",
          new DocWriter()
              .put("issuer", list.getIssuerX500Principal().getName())
              .putDate("nextUpdate", RevocationLists.end(list).toEpochMilli()));
    }
  }

  private void warnOfForeignLists() {
    for (X500Principal issuer : files.revoked().unknownIssuers()) {
      log.warn(
          NodeLog.Component.NETWORK,
          LOG_LIST_FOREIGN,
          "A revocation list is not from a CA of this node and cannot be verified; give"
              + " the right file, or add its issuer to the CAs",
          new DocWriter().put("issuer", issuer.getName()));
    }
  }

  private DocWriter describe(X509Certificate certificate) {
    return new DocWriter()
        .put("subject", certificate.getSubjectX500Principal().getName())
        .put("issuer", certificate.getIssuerX500Principal().getName())
        .put("serial", certificate.getSerialNumber().toString(16))
        .putDate("notAfter", TlsFiles.end(certificate).toEpochMilli())
        .put("daysLeft", daysLeft(certificate));
  }
}
