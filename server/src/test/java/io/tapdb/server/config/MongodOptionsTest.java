// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.replica.parameter.Parameters;
import io.tapdb.server.RawClient;
import io.tapdb.server.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

final class MongodOptionsTest {
  @TempDir Path directory;

  private static ConfigFile line(String arguments, String engine, Map<String, String> parameters) {
    CommandSpec command = CommandSpec.create();
    MongodFlags.addTo(command);
    CommandLine line = new CommandLine(command);
    line.parseArgs(arguments.split(" ", -1));
    return MongodFlags.read(line, engine, parameters);
  }

  private ConfigFile file(String text) throws IOException {
    return ConfigFile.read(Files.writeString(directory.resolve("tapdb.conf"), text));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          --quiet | systemLog.quiet: true | 1
          --nounixsocket | net.unixDomainSocket.enabled: false | 1
          --wiredTigerIndexPrefixCompression=0 | storage.wiredTiger.indexConfig.prefixCompression: false | 1
          --maxConns 10 | net.maxIncomingConnections: 10 | 0
          --logappend=false | systemLog.logAppend: false | 1
          --logappend | systemLog.logAppend: true | 0
          --journal | storage.journal.enabled: true | 0
          --journalCommitInterval 5 | storage.journal.commitIntervalMs: 5 | 0
          --noscripting | security.javascriptEnabled: false | 0
          --javascript | security.javascriptEnabled: true | 0
          --sslMode disabled | net.ssl.mode: disabled | 0
          --profile 1 --slowms 20 | operationProfiling: {mode: slowOp, slowOpThresholdMs: 20} | 0
          --profile=2 --slowOpSampleRate=0.5 | operationProfiling: {mode: all, slowOpSampleRate: 0.5} | 0
          --profileFilter {op:1} | operationProfiling.filter: '{op:1}' | 0
          -vvv | systemLog.verbosity: 3 | 0
          --verbose=vv | systemLog.verbosity: 2 | 0
          --verbose --notablescan | {systemLog.verbosity: 1, setParameter.notablescan: true} | 0
          --enableMajorityReadConcern false | replication.enableMajorityReadConcern: false | 0
          --syncdelay 30 --replSetName a | {storage.syncPeriodSecs: 30, replication.replSet: a} | 0
          """)
  void anOptionDoesWhatItsKeyDoes(String arguments, String yaml, int withoutEffect)
      throws IOException {
    ConfigFile ofLine = line(arguments, null, Map.of());

    assertThat(ofLine.options()).isEqualTo(file(yaml).options());
    assertThat(ofLine.withoutEffect())
        .hasSize(withoutEffect)
        .hasSameSizeAs(file(yaml).withoutEffect())
        .allMatch(arguments::startsWith);
  }

  @Test
  void everyOptionHasAKnownKeyAndIsInTheManual() throws IOException {
    Path page =
        Path.of(System.getProperty("user.dir")).resolveSibling("docs/reference/configuration.md");
    String manual = Files.readString(page);
    for (String option : MongodOptions.names()) {
      String key = MongodOptions.key(option, "");
      boolean isKnown =
          ConfigKeys.option(key).or(() -> ConfigKeys.fixed(key)).isPresent()
              || IgnoredKeys.kind(key).isPresent()
              || key.equals(ConfigKeys.ALL_ADDRESSES)
              || key.startsWith(ConfigKeys.PARAMETER);
      assertThat(isKnown).as(key).isTrue();
      assertThat(manual).contains("`--" + option.replaceFirst("^wiredTiger.*", "wiredTiger…"));
    }
  }

  @Test
  void noIgnoredParameterIsOneOfTapDbOrAboutSecurity() {
    assertThat(IgnoredParameters.NAMES)
        .noneMatch(new Parameters()::has)
        .noneMatch(name -> name.matches("(?i).*(auth|scram|sasl|ocsp|cipher|ldap|umask|redact).*"));
  }

  @Test
  void theCommandLineTakesPrecedenceAndBothAreNamedInTheWarning() throws IOException {
    ConfigFile both =
        file("""
            storage.engine: memory
            operationProfiling: {mode: all, filter: {op: query}}
            setParameter: {diagnosticDataCollectionEnabled: false}
            """)
            .under(line("--profile 0", "wiredTiger", Map.of("replWriterThreadCount", "8")));

    assertThat(both.options())
        .containsOnly(
            Map.entry("storageEngine", "rocksdb"),
            Map.entry("setParameter.profilingMode", "off"),
            Map.entry("setParameter.profileFilter", "{\"op\": \"query\"}"));
    assertThat(both.withoutEffect())
        .containsExactly(
            "setParameter.diagnosticDataCollectionEnabled",
            "--storageEngine",
            "--setParameter replWriterThreadCount");
  }

  @Test
  @Tag("full")
  void theCommandLineOfAContainerStartsANodeWithOneWarning() throws Exception {
    Path file =
        Files.writeString(
            directory.resolve("mongod.conf"),
            "systemLog: {logAppend: false}\noperationProfiling: {mode: slowOp}\n");
    String arguments =
        "--quiet --storageEngine=wiredTiger --wiredTigerCacheSizeGB 0.25 --slowms 0 --setParameter"
            + " maxTransactionLockRequestTimeoutMillis=5000 -f "
            + file;
    try (ServerProcess node =
            ServerProcess.start("256m", directory.resolve("data"), arguments.split(" ", -1));
        RawClient client = node.client()) {
      assertThat(node.out())
          .filteredOn(each -> each.contains("7310072"))
          .singleElement(InstanceOfAssertFactories.STRING)
          .contains("systemLog.logAppend", "--quiet", "--storageEngine", "--wiredTigerCacheSizeGB")
          .contains("maxTransactionLockRequestTimeoutMillis");
      client.ok("{insert: 'c', documents: [{}]}");
      assertThat(client.ok("{count: 'system.profile', query: {op: 'insert'}}").get("n").int32())
          .isOne();
    }
  }
}
