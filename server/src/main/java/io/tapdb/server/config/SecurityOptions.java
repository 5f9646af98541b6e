// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.config;

import static io.tapdb.server.config.SecuritySetting.AUTH;
import static io.tapdb.server.config.SecuritySetting.CERTIFICATE_FILE;
import static io.tapdb.server.config.SecuritySetting.CLUSTER_AUTH_MODE;
import static io.tapdb.server.config.SecuritySetting.DISABLED_PROTOCOLS;
import static io.tapdb.server.config.SecuritySetting.ENCRYPTION_AT_REST;
import static io.tapdb.server.config.SecuritySetting.FIPS_MODE;
import static io.tapdb.server.config.SecuritySetting.KEY_FILE;
import static io.tapdb.server.config.SecuritySetting.LOG_VERSIONS;
import static io.tapdb.server.config.SecuritySetting.MEMBER_ADDRESSES;
import static io.tapdb.server.config.SecuritySetting.MEMBER_ATTRIBUTES;
import static io.tapdb.server.config.SecuritySetting.MEMBER_EXTENSION;
import static io.tapdb.server.config.SecuritySetting.TLS_MODE;
import static io.tapdb.server.config.SecuritySetting.TRANSITION_TO_AUTH;

import io.tapdb.document.bson.DocWriter;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The settings of a node for logins and TLS, checked against each other. No file is read here. */
public final class SecurityOptions {
  /** The value of {@link SecuritySetting#AUTH} that switches it on. */
  public static final String ENABLED = "enabled";

  /** The value that switches it off. */
  public static final String DISABLED = "disabled";

  private static final List<String> VERSIONS = List.of("TLS1_0", "TLS1_1", "TLS1_2", "TLS1_3");

  /** No logins and no TLS. */
  public static final SecurityOptions NONE = new SecurityOptions(Map.of());

  private final Map<SecuritySetting, String> given = new EnumMap<>(SecuritySetting.class);

  /**
   * Checks settings.
   *
   * @param settings values as the configuration file has them
   * @throws IllegalArgumentException with a line for the operator if they are invalid
   */
  public SecurityOptions(Map<SecuritySetting, String> settings) {
    given.putAll(settings);
    refuseIf(
        isOn(ENCRYPTION_AT_REST),
        ENCRYPTION_AT_REST
            + " is not available: put the data directory on an encrypted file system instead");
    refuseIf(isOn(FIPS_MODE), FIPS_MODE + " is not available");
    checkTls();
    checkMembers();
  }

  private void checkTls() {
    for (SecuritySetting each : given.keySet()) {
      boolean set = !each.isFlag() || isOn(each);
      refuseIf(
          set && each.needsTls() && tlsMode() == TlsMode.DISABLED,
          each + " needs --tlsMode allowTLS, preferTLS or requireTLS");
    }
    refuseIf(
        tlsMode() != TlsMode.DISABLED && !has(CERTIFICATE_FILE),
        "--tlsMode " + tlsMode() + " needs " + CERTIFICATE_FILE);
    refuseIf(protocols().isEmpty(), DISABLED_PROTOCOLS + " leaves neither TLS1_2 nor TLS1_3");
    var unused = loggedProtocols();
  }

  private void checkMembers() {
    ClusterAuthMode mode = clusterAuthMode();
    String chosen = "--clusterAuthMode " + mode;
    refuseIf(
        has(CLUSTER_AUTH_MODE) && mode.takesKeys() && !has(KEY_FILE),
        chosen + " needs " + KEY_FILE);
    refuseIf(
        mode.takesCertificates() && tlsMode() == TlsMode.DISABLED, chosen + " needs " + TLS_MODE);
    refuseIf(
        mode.sendsCertificate() && !tlsMode().opensTls(),
        chosen + " needs --tlsMode preferTLS or requireTLS");
    refuseIf(
        has(MEMBER_ATTRIBUTES) && has(MEMBER_EXTENSION),
        MEMBER_ATTRIBUTES + " and " + MEMBER_EXTENSION + " exclude each other");
    refuseIf(
        isOn(TRANSITION_TO_AUTH) && !hasMemberLogin(),
        TRANSITION_TO_AUTH + " needs --keyFile or --clusterAuthMode x509");
    refuseIf(
        has(AUTH) && !isOn(AUTH) && hasMemberLogin(),
        "--noauth (security.authorization: disabled) contradicts "
            + (has(KEY_FILE) ? KEY_FILE : CLUSTER_AUTH_MODE)
            + ", which switches access control on");
  }

  private static void refuseIf(boolean wrong, String message) {
    if (wrong) {
      throw new IllegalArgumentException(message);
    }
  }

  public boolean has(SecuritySetting setting) {
    return given.containsKey(setting);
  }

  /** The value of a setting, or null. */
  public String text(SecuritySetting setting) {
    return given.get(setting);
  }

  /** The file that a setting names, or null. */
  public Path file(SecuritySetting setting) {
    return has(setting) ? Path.of(text(setting)) : null;
  }

  /** Whether a flag is set. */
  public boolean isOn(SecuritySetting flag) {
    String on = flag == AUTH ? ENABLED : "true";
    String off = flag == AUTH ? DISABLED : "false";
    return choice(flag, List.of(off, on)).equals(on);
  }

  /** The choice whose text was given; the first is the default. */
  private <T> T choice(SecuritySetting setting, List<T> choices) {
    return has(setting) ? named(setting, text(setting), choices) : choices.getFirst();
  }

  private static <T> T named(SecuritySetting setting, String text, List<T> choices) {
    return choices.stream()
        .filter(each -> each.toString().equals(text))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    setting + " takes one of " + choices + ", not '" + text + "'"));
  }

  /** Whether requests need a login, or will once the transition to it has ended. */
  public boolean authorization() {
    return isOn(AUTH) || hasMemberLogin();
  }

  /** Whether requests without a login are refused. */
  public boolean isEnforced() {
    return authorization() && !isOn(TRANSITION_TO_AUTH);
  }

  /** Whether the node has a key or a certificate with which it logs in to other members. */
  public boolean hasMemberLogin() {
    return has(KEY_FILE) || clusterAuthMode().takesCertificates();
  }

  public TlsMode tlsMode() {
    return choice(TLS_MODE, List.of(TlsMode.values()));
  }

  public ClusterAuthMode clusterAuthMode() {
    return choice(CLUSTER_AUTH_MODE, List.of(ClusterAuthMode.values()));
  }

  /** The addresses and ranges from which members may log in; empty for all. */
  public List<String> memberAddresses() {
    return list(MEMBER_ADDRESSES);
  }

  /** The versions of TLS that are spoken, by the JDK's names. */
  public List<String> protocols() {
    List<String> disabled = versions(DISABLED_PROTOCOLS);
    return Stream.of("TLSv1.3", "TLSv1.2").filter(each -> !disabled.contains(each)).toList();
  }

  /** The versions of TLS whose clients are logged, by the JDK's names. */
  public List<String> loggedProtocols() {
    return versions(LOG_VERSIONS);
  }

  private List<String> versions(SecuritySetting setting) {
    List<String> names = list(setting);
    return names.equals(List.of("none"))
        ? List.of()
        : names.stream()
            .map(each -> named(setting, each, VERSIONS).replace("TLS1_", "TLSv1."))
            .toList();
  }

  private List<String> list(SecuritySetting setting) {
    return has(setting)
        ? Stream.of(text(setting).split(",", -1)).map(String::strip).toList()
        : List.of();
  }

  /** Writes the settings of a section of the configuration file, such as {@code net.tls}. */
  public void show(String section, DocWriter into) {
    String prefix = section + ".";
    List<SecuritySetting> shown =
        given.keySet().stream().filter(each -> each.key().startsWith(prefix)).toList();
    if (shown.isEmpty()) {
      return;
    }
    into.open(section.substring(section.lastIndexOf('.') + 1));
    for (SecuritySetting each : shown) {
      String name = each.key().substring(prefix.length());
      int dot = name.indexOf('.');
      if (dot >= 0) {
        into.open(name.substring(0, dot)).put(name.substring(dot + 1), text(each)).close();
      } else if (each.isFlag() && each != AUTH) {
        into.put(name, isOn(each));
      } else {
        into.put(name, each.isSecret() ? "<password>" : text(each));
      }
    }
    into.close();
  }
}
