// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.auth.account;

import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import javax.security.auth.x500.X500Principal;

/** Brings subjects of certificates into one spelling, whichever tool has written them. */
public final class Subjects {
  /** Attributes that OpenSSL writes by name and Java by number. */
  private static final Map<String, String> NAMES =
      Map.ofEntries(
          Map.entry("0.9.2342.19200300.100.1.3", "mail"),
          Map.entry("1.2.840.113549.1.9.1", "emailAddress"),
          Map.entry("1.2.840.113549.1.9.2", "unstructuredName"),
          Map.entry("1.2.840.113549.1.9.8", "unstructuredAddress"),
          Map.entry("1.3.6.1.4.1.311.60.2.1.1", "jurisdictionL"),
          Map.entry("1.3.6.1.4.1.311.60.2.1.2", "jurisdictionST"),
          Map.entry("1.3.6.1.4.1.311.60.2.1.3", "jurisdictionC"),
          Map.entry("2.5.4.4", "SN"),
          Map.entry("2.5.4.5", "serialNumber"),
          Map.entry("2.5.4.12", "title"),
          Map.entry("2.5.4.13", "description"),
          Map.entry("2.5.4.15", "businessCategory"),
          Map.entry("2.5.4.16", "postalAddress"),
          Map.entry("2.5.4.17", "postalCode"),
          Map.entry("2.5.4.18", "postOfficeBox"),
          Map.entry("2.5.4.19", "physicalDeliveryOfficeName"),
          Map.entry("2.5.4.20", "telephoneNumber"),
          Map.entry("2.5.4.23", "facsimileTelephoneNumber"),
          Map.entry("2.5.4.41", "name"),
          Map.entry("2.5.4.42", "GN"),
          Map.entry("2.5.4.43", "initials"),
          Map.entry("2.5.4.44", "generationQualifier"),
          Map.entry("2.5.4.45", "x500UniqueIdentifier"),
          Map.entry("2.5.4.46", "dnQualifier"),
          Map.entry("2.5.4.51", "houseIdentifier"),
          Map.entry("2.5.4.54", "dmdName"),
          Map.entry("2.5.4.65", "pseudonym"),
          Map.entry("2.5.4.72", "role"),
          Map.entry("2.5.4.97", "organizationIdentifier"),
          Map.entry("2.5.4.98", "c3"),
          Map.entry("2.5.4.99", "n3"),
          Map.entry("2.5.4.100", "dnsName"));

  private static final Map<String, String> NUMBERS =
      NAMES.entrySet().stream()
          .collect(
              Collectors.toMap(
                  each -> each.getValue().toUpperCase(Locale.ROOT), Map.Entry::getKey));

  private Subjects() {}

  /** The subject in the order of RFC 2253, as OpenSSL shows it. */
  public static String of(X500Principal subject) {
    // encoding sorts the attributes that are joined by a plus
    return new X500Principal(subject.getEncoded()).getName(X500Principal.RFC2253, NAMES);
  }

  /**
   * Reads a subject with the names of attributes that OpenSSL or Java writes.
   *
   * @throws IllegalArgumentException if it is not a distinguished name
   */
  public static X500Principal parse(String text) {
    return new X500Principal(text, NUMBERS);
  }

  /** The spelling of a subject that is given as text; null if it is not a distinguished name. */
  public static String of(String text) {
    try {
      return of(parse(text));
    } catch (IllegalArgumentException other) {
      return null;
    }
  }
}
