// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigFileTest {
  @TempDir Path directory;

  private ConfigFile file(String text) throws IOException {
    Path file = directory.resolve("tapdb.conf");
    Files.writeString(file, text);
    return ConfigFile.read(file);
  }

  private Map<String, String> read(String text) throws IOException {
    return file(text).options();
  }

  @Test
  void theKeysOfMongodBecomeOptions() throws IOException {
    assertThat(
            read(
                """
                # a comment
                storage: {dbPath: /data, engine: memory}
                net:
                  port: 27018
                  bindIp: 127.0.0.1
                replication:
                  replSetName: rs0
                  oplogSizeMB: 512
                systemLog:
                  destination: file
                  path: "/var/log/x"
                setParameter:
                  enableTestCommands: 1
                  cursorTimeoutMillis: 5
                """))
        .containsOnly(
            Map.entry("dbpath", "/data"),
            Map.entry("storageEngine", "memory"),
            Map.entry("port", "27018"),
            Map.entry("bind_ip", "127.0.0.1"),
            Map.entry("replSet", "rs0"),
            Map.entry("oplogSize", "512"),
            Map.entry("logpath", "/var/log/x"),
            Map.entry("setParameter.enableTestCommands", "1"),
            Map.entry("setParameter.cursorTimeoutMillis", "5"));
  }

  /** The settings that MongoDB's packages for Debian install. */
  private static final String OF_DEBIAN =
      """
      # settings of mongod
      storage:
        dbPath: /var/lib/mongodb
      #  engine:
      #  wiredTiger:

      systemLog:
        destination: file
        logAppend: true
        path: /var/log/mongodb/mongod.log

      net:
        port: 27017
        bindIp: 127.0.0.1

      processManagement:
        timeZoneInfo: /usr/share/zoneinfo

      #security:

      #replication:
      """;

  /** The settings of the packages for Red Hat, with sections that somebody began to fill. */
  private static final String OF_RED_HAT =
      """
      systemLog:
        destination: file
        logAppend: true
        path: /var/log/mongodb/mongod.log
      storage:
        dbPath: /var/lib/mongo
        engine: wiredTiger
        journal:
          enabled: true
        wiredTiger:
          engineConfig:
            cacheSizeGB: 2
      processManagement:
        fork: true  # in the background
        pidFilePath: /var/run/mongodb/mongod.pid
        timeZoneInfo: /usr/share/zoneinfo
      net:
        port: 27017
        bindIp: 127.0.0.1, 10.1.2.3  # both
      security:
      replication:
        replSetName: "rs0"
      sharding:
      """;

  @Test
  void theFilesOfMongodsPackagesAreTaken() throws IOException {
    ConfigFile debian = file(OF_DEBIAN);
    assertThat(debian.options())
        .containsOnly(
            Map.entry("dbpath", "/var/lib/mongodb"),
            Map.entry("logpath", "/var/log/mongodb/mongod.log"),
            Map.entry("port", "27017"),
            Map.entry("bind_ip", "127.0.0.1"));
    assertThat(debian.withoutEffect()).containsExactly("processManagement.timeZoneInfo");
    ConfigFile redHat = file(OF_RED_HAT);
    assertThat(redHat.options())
        .containsEntry("bind_ip", "127.0.0.1, 10.1.2.3")
        .containsEntry("replSet", "rs0");
    assertThat(redHat.withoutEffect())
        .containsExactly(
            "storage.engine",
            "storage.wiredTiger.engineConfig.cacheSizeGB",
            "processManagement.fork",
            "processManagement.pidFilePath",
            "processManagement.timeZoneInfo");
  }

  @Test
  void whateverEditorWroteTheFileItIsTheSame() throws IOException {
    Map<String, String> plain = read(OF_RED_HAT);
    assertThat(read("\ufeff" + OF_RED_HAT)).isEqualTo(plain);
    assertThat(read(OF_RED_HAT.replace("\n", "\r\n"))).isEqualTo(plain);
    assertThat(read(OF_RED_HAT.replace("port: 27017", "port: '27017' \t"))).isEqualTo(plain);
    Path latin = directory.resolve("latin.conf");
    Files.write(latin, ("# f\u00fcr\n" + OF_RED_HAT).getBytes(StandardCharsets.ISO_8859_1));
    assertThat(ConfigFile.read(latin).options()).isEqualTo(plain);
  }

  @Test
  void theFormatBeforeYamlIsReadToo() throws IOException {
    ConfigFile old =
        file(
            """
            # mongodb.conf
            dbpath=/var/lib/mongodb
            logpath = /var/log/mongodb/mongodb.log
            logappend=true

            bind_ip = 127.0.0.1,10.1.2.3   # both
            journal=true
            noauth = true
            fork = true
            setParameter = cursorTimeoutMillis=5
            """);
    assertThat(old.options())
        .containsOnly(
            Map.entry("dbpath", "/var/lib/mongodb"),
            Map.entry("logpath", "/var/log/mongodb/mongodb.log"),
            Map.entry("bind_ip", "127.0.0.1,10.1.2.3"),
            Map.entry("auth", "disabled"),
            Map.entry("setParameter.cursorTimeoutMillis", "5"));
    assertThat(old.withoutEffect()).containsExactly("processManagement.fork");
    assertThat(read("auth = true\nkeyFile = /k\n"))
        .containsOnly(Map.entry("auth", "enabled"), Map.entry("keyFile", "/k"));
    assertThatThrownBy(() -> read("dbpath=/x\nwhat is this\n")).hasMessageContaining("line 2");
  }

  @Test
  void errorsNameTheLineAndTheKeyThatWasMeant() {
    assertThatThrownBy(() -> read("net:\n  port: 1\n  bindIP: 127.0.0.1\n"))
        .hasMessageContaining("unknown key net.bindIP in line 3; did you mean net.bindIp?");
    assertThatThrownBy(() -> read("storage:\n  dbPath: /x\nsecurity:\n  ldap: x\n"))
        .hasMessageContaining("sets security.ldap in line 4, which TapDB does not support yet");
    assertThatThrownBy(() -> read("net:\n\tport: 1\n"))
        .hasMessageContaining("not valid YAML in line 2")
        .hasMessageContaining("TAB");
    assertThatThrownBy(() -> read("net: {bindIpAll: true, bindIp: 127.0.0.1}"))
        .hasMessageContaining("both net.bindIp and net.bindIpAll");
  }

  @Test
  void sectionsOfOneNameAreJoined() throws IOException {
    assertThat(read("net: {port: 1}\nreplication: {replSet: a}\nnet: {bindIp: localhost}"))
        .isEqualTo(Map.of("port", "1", "replSet", "a", "bind_ip", "localhost"));
    assertThatThrownBy(() -> read("net: {port: 1}\nnet: {port: 2}"))
        .hasMessageContaining("in line 2");
  }

  @Test
  void allAddressesCanBeAskedFor() throws IOException {
    assertThat(read("net: {bindIpAll: true}")).containsOnly(Map.entry("bind_ip", "*"));
    assertThat(read("net: {bindIpAll: false, bindIp: '::'}"))
        .containsOnly(Map.entry("bind_ip", "::"));
  }

  @Test
  void identityProvidersAndMechanismsMayBeLists() throws IOException {
    String yaml =
        """
        setParameter:
          authenticationMechanisms: [SCRAM-SHA-256, MONGODB-OIDC]
          oidcIdentityProviders:
            - {issuer: "https://a.invalid", supportsHumanFlows: false, logClaims: [sub]}
        """;
    assertThat(read(yaml))
        .containsOnly(
            Map.entry("setParameter.authenticationMechanisms", "SCRAM-SHA-256,MONGODB-OIDC"),
            Map.entry(
                "setParameter.oidcIdentityProviders",
                "[{\"issuer\": \"https://a.invalid\", \"supportsHumanFlows\": false,"
                    + " \"logClaims\": [\"sub\"]}]"));
  }

  @Test
  void aParameterThatIsADocumentStaysOne() throws IOException {
    String yaml =
        """
        setParameter:
          mirrorReads: {samplingRate: 0.1, maxTimeMS: 9000000000}
          logComponentVerbosity:
            verbosity: 0
            replication:
              verbosity: 1
              heartbeats: {verbosity: 2}
        """;
    assertThat(read(yaml))
        .containsOnly(
            Map.entry(
                "setParameter.mirrorReads", "{\"samplingRate\": 0.1, \"maxTimeMS\": 9000000000}"),
            Map.entry(
                "setParameter.logComponentVerbosity",
                "{\"verbosity\": 0, \"replication\": {\"verbosity\": 1, \"heartbeats\":"
                    + " {\"verbosity\": 2}}}"));
    assertThatThrownBy(() -> read("setParameter: {mirrorReads: {samplingRate: }}"))
        .hasMessageContaining("no value for the key setParameter.mirrorReads.samplingRate");
    assertThatThrownBy(() -> read("setParameter: {mirrorReads: {samplingRate: [1]}}"))
        .hasMessageContaining("a list for the key setParameter.mirrorReads.samplingRate");
  }

  @Test
  void anEmptyFileSetsNothing() throws IOException {
    assertThat(read("")).isEmpty();
    assertThat(read("# nothing\n")).isEmpty();
  }

  @Test
  void fixedSettingsAcceptOnlyTheirSupportedValue() throws IOException {
    assertThat(read("systemLog: {logAppend: true}\nnet: {ssl: {mode: disabled}}\n")).isEmpty();
    assertThatThrownBy(() -> read("storage: {journal: {enabled: false}}\n"))
        .hasMessageContaining("storage.journal.enabled")
        .hasMessageContaining("only supports true");
  }

  @Test
  void keysThatAreNotKnownAreRefusedByName() {
    for (String yaml : new String[] {"sharding: {clusterRole: shardsvr}", "typo: 1", "5", "x"}) {
      assertThatThrownBy(() -> read(yaml))
          .as(yaml)
          .isInstanceOf(IOException.class)
          .hasMessageContaining("tapdb.conf");
    }
    assertThatThrownBy(() -> read("net: {port: 1, prot: 2}"))
        .hasMessageContaining("unknown key net.prot");
  }

  @Test
  void aFileThatIsNotYamlIsRefusedInOneSentence() {
    assertThatThrownBy(() -> read("net: {port: "))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("not valid YAML");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          processManagement:~  fork: true~#security:~  authorization: enabled | in line 4; did you mean security.authorization?
          storage:~  wiredTiger:~    replication:~      replSetName: a | in line 4; did you mean replication.replSetName?
          net:~  compression:~    tls: {mode: requireTLS} | unknown key net.compression.tls.mode in line 3
          systemLog:~  component:~    querry: {verbosity: 1} | did you mean systemLog.component.query.verbosity?
          cloud:~  keyFile: /k | in line 2; did you mean security.keyFile?
          net:~  bindIpAll: yes | to 'yes' in line 2; it takes true or false
          net:~  ipv6: ture | to 'ture' in line 2; it takes true or false
          net:~  tls:~    allowInvalidHostnames: 1 | to '1' in line 3; it takes true or false
          security:~  authorization: true | to 'true' in line 2; it takes enabled or disabled
          net:~  maxIncomingConnections: many | in line 2; it takes a number
          security.authorization: enabled~security:~  authorization: disabled | a second time in line 3
          port = 1~auth = ture | 'ture' for security.authorization in line 2
          auth = true~noauth = true | a second time in line 2
          noauth = yes | noauth in line 1 turns access control off
          """)
  void whatMongodRefusesIsRefusedWithItsLine(String text, String message) {
    assertThatThrownBy(() -> read(text.replace('~', '\n'))).hasMessageContaining(message);
  }

  @ParameterizedTest
  @CsvSource({"yes, no", "On, OFF", "1, 0", "True, False", "'', false"})
  void theFormatBeforeYamlHasMoreTruthValues(String on, String off) throws IOException {
    assertThat(read("auth = " + on + "\nbind_ip_all = " + on + "\nnojournal = " + off))
        .containsOnly(Map.entry("auth", "enabled"), Map.entry("bind_ip", "*"));
    assertThat(read("noauth = " + off + "\ntransitionToAuth = " + off))
        .containsOnly(Map.entry("auth", "enabled"), Map.entry("transitionToAuth", "false"));
  }

  @Test
  void keysOfOtherVersionsAndEditionsAreTakenInTheirPlace() throws IOException {
    String yaml =
        """
        cloud: {monitoring: {free: {state: off}}}
        net:
          http: {enabled: false}
          unixDomainSocket: {enabled: "true", filePermissions: 0700}
        storage:
          inMemory: {engineConfig: {inMemorySizeGB: 0.5}}
          mmapv1: {smallFiles: true, quota: {maxFilesPerDB: 8}}
          wiredTiger:
            engineConfig:
            indexConfig: {prefixCompression: false}
        systemLog: {component: {storage: {journal: {verbosity: -1}}}}
        """;
    assertThat(file(yaml).withoutEffect()).hasSize(9);
  }

  @Test
  void theBlockCompressorTakesEffect() throws IOException {
    ConfigFile file = file("storage: {wiredTiger: {collectionConfig: {blockCompressor: zstd}}}");
    assertThat(file.withoutEffect()).isEmpty();
    assertThat(file.options()).containsEntry("setParameter.blockCompressor", "zstd");
  }

  @Test
  void theLineOfARefusedParameterIsKnown() throws IOException {
    ConfigFile file = file("setParameter:\n  syncdelay: 5\n  authorization: enabled\n");
    assertThat(file.lineOfParameterIn("unknown parameter 'authorization'")).contains(3);
    assertThat(file.lineOfParameterIn("the port is taken")).isEmpty();
  }
}
