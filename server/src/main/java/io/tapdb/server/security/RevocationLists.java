// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.security;

import io.tapdb.proto.tls.Pem;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import javax.security.auth.x500.X500Principal;

/**
 * The revocation lists of a file, checked against the CAs of the node.
 *
 * @param unknownIssuers those that have issued a list and are no CA of the node: either the file is
 *     the wrong one, or they are intermediate CAs that only clients show
 */
record RevocationLists(List<X509CRL> all, List<X500Principal> unknownIssuers) {
  static final RevocationLists NONE = new RevocationLists(List.of(), List.of());

  /**
   * Reads a file.
   *
   * @throws IOException also if a list names one of the CAs, which has not signed it
   */
  static RevocationLists read(Path file, List<X509Certificate> caCertificates) throws IOException {
    List<X509CRL> lists = Pem.revocationLists(file);
    List<X500Principal> unknown = new ArrayList<>();
    for (X509CRL list : lists) {
      X500Principal issuer = list.getIssuerX500Principal();
      List<X509Certificate> named =
          caCertificates.stream()
              .filter(each -> each.getSubjectX500Principal().equals(issuer))
              .toList();
      if (named.isEmpty()) {
        unknown.add(issuer);
      } else if (named.stream().noneMatch(ca -> hasSigned(ca, list))) {
        throw new IOException(
            file
                + " has a revocation list in the name of '"
                + issuer.getName()
                + "', which that CA has not signed");
      }
    }
    return new RevocationLists(lists, unknown);
  }

  private static boolean hasSigned(X509Certificate ca, X509CRL list) {
    try {
      list.verify(ca.getPublicKey());
      return true;
    } catch (GeneralSecurityException other) {
      return false;
    }
  }

  boolean revokes(X509Certificate certificate) {
    return all.stream().anyMatch(list -> list.isRevoked(certificate));
  }

  /** Of the newest list of each issuer, the one that has to be renewed first, if any has to. */
  Optional<X509CRL> firstToExpire() {
    Comparator<X509CRL> byEnd = Comparator.comparing(RevocationLists::end);
    return all.stream()
        .filter(list -> list.getNextUpdate() != null)
        .collect(
            Collectors.toMap(
                X509CRL::getIssuerX500Principal, list -> list, BinaryOperator.maxBy(byEnd)))
        .values()
        .stream()
        .min(byEnd);
  }

  /** When the issuer has promised the next list. */
  static Instant end(X509CRL list) {
    return list.getNextUpdate().toInstant();
  }
}
