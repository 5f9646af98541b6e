// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.config;

import java.util.Optional;
import java.util.stream.Stream;

/** The settings for logins and TLS, each with its option and its key in the configuration file. */
public enum SecuritySetting {
  AUTH("--auth", "security.authorization", null, "requires logins and privileges"),
  KEY_FILE(
      "--keyFile",
      "security.keyFile",
      "FILE",
      "keys with which members log in to each other; implies --auth"),
  TRANSITION_TO_AUTH(
      "--transitionToAuth",
      "security.transitionToAuth",
      null,
      "takes and opens connections with and without login, and enforces nothing"),
  CLUSTER_AUTH_MODE(
      "--clusterAuthMode",
      "security.clusterAuthMode",
      "MODE",
      "how members log in: keyFile, sendKeyFile, sendX509 or x509 (default: keyFile)"),
  MEMBER_ADDRESSES(
      "--clusterIpSourceAllowlist",
      "security.clusterIpSourceAllowlist",
      "RANGE,...",
      "addresses from which members may log in, besides loopback (default: all)"),
  TLS_MODE(
      "--tlsMode",
      "net.tls.mode",
      "MODE",
      "disabled, allowTLS, preferTLS or requireTLS (default: disabled)"),
  CERTIFICATE_FILE(
      "--tlsCertificateKeyFile",
      "net.tls.certificateKeyFile",
      "FILE",
      "PEM file with the certificate of this node and its key"),
  CERTIFICATE_PASSWORD(
      "--tlsCertificateKeyFilePassword",
      "net.tls.certificateKeyFilePassword",
      "PASSWORD",
      "password of that key"),
  CA_FILE(
      "--tlsCAFile",
      "net.tls.CAFile",
      "FILE",
      "PEM file with the CAs that sign the certificates of clients and members"),
  CRL_FILE("--tlsCRLFile", "net.tls.CRLFile", "FILE", "PEM file with revocation lists"),
  CLUSTER_FILE(
      "--tlsClusterFile",
      "net.tls.clusterFile",
      "FILE",
      "certificate and key for connections to members (default: --tlsCertificateKeyFile)"),
  CLUSTER_PASSWORD(
      "--tlsClusterPassword", "net.tls.clusterPassword", "PASSWORD", "password of that key"),
  CLUSTER_CA_FILE(
      "--tlsClusterCAFile",
      "net.tls.clusterCAFile",
      "FILE",
      "CAs for incoming connections (default: --tlsCAFile)"),
  WITHOUT_CERTIFICATES(
      "--tlsAllowConnectionsWithoutCertificates",
      "net.tls.allowConnectionsWithoutCertificates",
      null,
      "takes clients that show no certificate"),
  INVALID_CERTIFICATES(
      "--tlsAllowInvalidCertificates",
      "net.tls.allowInvalidCertificates",
      null,
      "takes invalid certificates for connecting, but not for logging in"),
  INVALID_HOSTNAMES(
      "--tlsAllowInvalidHostnames",
      "net.tls.allowInvalidHostnames",
      null,
      "connects to members whose certificates are for other hosts"),
  DISABLED_PROTOCOLS(
      "--tlsDisabledProtocols",
      "net.tls.disabledProtocols",
      "VERSION,...",
      "versions to refuse, such as TLS1_2; those before it are always refused"),
  LOG_VERSIONS(
      "--tlsLogVersions",
      "net.tls.logVersions",
      "VERSION,...",
      "logs clients that connect with these versions"),
  MEMBER_ATTRIBUTES(
      "--tlsClusterAuthX509Attributes",
      "net.tls.clusterAuthX509.attributes",
      "NAME",
      "attributes that the subjects of members have (default: O, OU and DC of this node)"),
  MEMBER_EXTENSION(
      "--tlsClusterAuthX509ExtensionValue",
      "net.tls.clusterAuthX509.extensionValue",
      "TEXT",
      "value of the extension that marks the certificates of members"),
  FIPS_MODE("--tlsFIPSMode", "net.tls.FIPSMode", null, "is refused: there is no FIPS mode"),
  ENCRYPTION_AT_REST(
      "--enableEncryption",
      "security.enableEncryption",
      null,
      "is refused: encrypt the file system instead");

  private final String option;
  private final String key;
  private final String label;
  private final String description;

  SecuritySetting(String option, String key, String label, String description) {
    this.option = option;
    this.key = key;
    this.label = label;
    this.description = description;
  }

  /** The option of the command line, with its dashes. */
  public String option() {
    return option;
  }

  /** The option without dashes, as {@link ConfigFile#options} has it. */
  public String optionName() {
    return option.substring(2);
  }

  /** The key of the configuration file. */
  public String key() {
    return key;
  }

  /** Whether the option takes no value. */
  public boolean isFlag() {
    return label == null;
  }

  /** What the help calls its value. */
  public String label() {
    return label;
  }

  public String description() {
    return description;
  }

  /** Whether its value must never be shown. */
  public boolean isSecret() {
    return option.endsWith("Password");
  }

  /** Whether it means something only with TLS. */
  boolean needsTls() {
    return key.startsWith("net.tls.") && this != TLS_MODE;
  }

  static Optional<SecuritySetting> byKey(String key) {
    return Stream.of(values()).filter(each -> each.key.equals(key)).findFirst();
  }

  static Optional<SecuritySetting> byOptionName(String name) {
    return Stream.of(values()).filter(each -> each.optionName().equals(name)).findFirst();
  }

  @Override
  public String toString() {
    return option + " (" + key + ")";
  }
}
