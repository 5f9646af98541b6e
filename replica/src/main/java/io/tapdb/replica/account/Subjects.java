// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.account;

import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import javax.security.auth.x500.X500Principal;

/** Brings subjects of certificates into one spelling, whichever tool has written them. */
public final class Subjects {
  /** Attributes that OpenSSL writes by name and Java by number. */
  private static final Map<String, String> NAMES =
      Map.ofEntries(
          Map.entry("1.2.840.113549.1.9.1", "emailAddress"),
          Map.entry("2.5.4.4", "SN"),
          Map.entry("2.5.4.5", "serialNumber"),
          Map.entry("2.5.4.12", "title"),
          Map.entry("2.5.4.13", "description"),
          Map.entry("2.5.4.15", "businessCategory"),
          Map.entry("2.5.4.17", "postalCode"),
          Map.entry("2.5.4.41", "name"),
          Map.entry("2.5.4.42", "GN"),
          Map.entry("2.5.4.43", "initials"),
          Map.entry("2.5.4.44", "generationQualifier"),
          Map.entry("2.5.4.46", "dnQualifier"),
          Map.entry("2.5.4.65", "pseudonym"),
          Map.entry("2.5.4.97", "organizationIdentifier"));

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

  /** The same for text; null if it is not a distinguished name. */
  public static String of(String text) {
    try {
      return of(new X500Principal(text, NUMBERS));
    } catch (IllegalArgumentException other) {
      return null;
    }
  }
}
