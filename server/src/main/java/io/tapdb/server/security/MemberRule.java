// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.security;

import io.tapdb.replica.auth.account.Subjects;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.security.auth.x500.X500Principal;

/** Says which of the valid certificates are those of members. */
@FunctionalInterface
interface MemberRule {
  /** No certificate is. */
  MemberRule NONE = certificate -> false;

  /** The extension that mongod defines for membership. */
  String EXTENSION = "1.3.6.1.4.1.34601.2.1.2";

  boolean matches(X509Certificate certificate);

  /**
   * Members have the same O, OU and DC as this subject, in any order.
   *
   * @throws IllegalArgumentException if it has none of them
   */
  static MemberRule sameOrganisation(X500Principal subject) {
    Set<String> wanted = organisation(subject);
    if (wanted.isEmpty()) {
      throw new IllegalArgumentException(
          "the subject '"
              + subject
              + "' has none of O, OU and DC, by which members know each other");
    }
    return certificate -> organisation(certificate.getSubjectX500Principal()).equals(wanted);
  }

  /**
   * The subjects of members have at least these attributes.
   *
   * @throws IllegalArgumentException if they are no distinguished name
   */
  static MemberRule withAttributes(String name) {
    Set<String> wanted = attributes(subject(name));
    if (wanted.isEmpty()) {
      throw new IllegalArgumentException("the attributes of members are empty");
    }
    return certificate -> attributes(certificate.getSubjectX500Principal()).containsAll(wanted);
  }

  /**
   * Members have {@link #EXTENSION} with this text.
   *
   * @throws IllegalArgumentException if it is empty or too long
   */
  static MemberRule withExtension(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    if (bytes.length == 0 || bytes.length > Byte.MAX_VALUE) {
      throw new IllegalArgumentException("the extension value of members must have 1 to 127 bytes");
    }
    // a UTF8String in DER, inside the OCTET STRING in which the JDK returns an extension
    ByteArrayOutputStream wanted = new ByteArrayOutputStream();
    wanted.write(0x04);
    if (bytes.length + 2 > Byte.MAX_VALUE) {
      wanted.write(0x81);
    }
    wanted.write(bytes.length + 2);
    wanted.write(0x0c);
    wanted.write(bytes.length);
    wanted.writeBytes(bytes);
    byte[] encoded = wanted.toByteArray();
    return certificate -> Arrays.equals(certificate.getExtensionValue(EXTENSION), encoded);
  }

  /**
   * Parses a distinguished name.
   *
   * @throws IllegalArgumentException if it is none
   */
  static X500Principal subject(String name) {
    try {
      return Subjects.parse(name);
    } catch (IllegalArgumentException malformed) {
      throw new IllegalArgumentException(
          "'" + name + "' is no distinguished name such as 'OU=members,O=Shop'", malformed);
    }
  }

  private static Set<String> organisation(X500Principal subject) {
    Set<String> kept = attributes(subject);
    kept.removeIf(attribute -> !attribute.matches("(?s)(O|OU|DC)=.*"));
    return kept;
  }

  /** Each attribute as {@code TYPE=value}, also those that share a part of the name. */
  private static Set<String> attributes(X500Principal subject) {
    Set<String> found = new HashSet<>();
    try {
      for (Rdn part : new LdapName(Subjects.of(subject)).getRdns()) {
        for (Attribute attribute : Collections.list(part.toAttributes().getAll())) {
          for (Object value : Collections.list(attribute.getAll())) {
            found.add(attribute.getID() + "=" + Rdn.escapeValue(value));
          }
        }
      }
    } catch (NamingException unreadable) {
      return new HashSet<>();
    }
    return found;
  }
}
