// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.proto.tls.Pem;
import io.tapdb.testkit.TestLauncher;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Starts a set with {@code --auth --tls}, and types what the command prints into bash. */
@Tag("release")
@Timeout(600)
class SecuredClusterTest {
  private static final String SET = "Zoe's $set & 100%";

  @TempDir private Path directory;

  private LocalCluster set() throws IOException {
    Path place = directory.resolve(SET);
    return new LocalCluster(place, Layout.read(place).orElseThrow(), List.of());
  }

  @AfterEach
  void kill() throws IOException {
    set().kill();
  }

  /** The exit code and the output of a line of bash. */
  private String typed(String line) throws IOException, InterruptedException {
    List<String> command = TestLauncher.command("", List.of("-Xmx512m"));
    command.removeLast();
    command.addAll(List.of("tapdb=" + command.removeLast(), "set=" + SET, "bash", "-c", line));
    Process bash =
        new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true).start();
    bash.getOutputStream().close();
    String output = new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return bash.waitFor() + " " + output;
  }

  private String cluster(String arguments) throws IOException, InterruptedException {
    return typed("\"$tapdb\" cluster " + arguments + " --dir \"$set\"");
  }

  private static String lineWith(String part, String output) {
    return output.lines().filter(line -> line.contains(part)).findFirst().orElseThrow();
  }

  @Test
  void anOpenSetIsSecuredAndThePrintedLinesWork() throws Exception {
    assertThat(cluster("start --members 1 --base-port " + freePort())).startsWith("0 ");
    assertThat(cluster("start --tls")).startsWith("1 ").contains("runs without TLS; stop it");
    assertThat(cluster("stop")).startsWith("0 ");

    String said = cluster("start --auth --tls");

    assertThat(said).startsWith("0 ");
    String password = Files.readString(directory.resolve(SET).resolve("password")).strip();
    assertThat(said).doesNotContain(password);
    assertThat(cluster("status")).matches("0 \\d+ +\\d+ +PRIMARY +\\S+\n");
    URI console = URI.create(lineWith("https://", said).replaceFirst(".* ", ""));
    assertThat(statusOf(console.resolve("metrics"), "root:" + password)).isEqualTo(200);
    assertThat(statusOf(console.resolve("metrics"), "root:wrong")).isEqualTo(401);
    String insert = " --quiet --eval 'db.c.insertOne({_id: \"kept\"})'";
    assertThat(typed(lineWith("TAPDB_PASSWORD", said) + insert)).startsWith("0 ");

    set().kill();
    assertThat(lineWith("export", cluster("start"))).isEqualTo(lineWith("export", said));
    String find = "; \"$tapdb\" shell \"$URI\" --quiet --eval 'db.c.findOne()._id'";
    assertThat(typed(lineWith("export", said) + find)).startsWith("0 ").contains("kept");
    assertThat(cluster("stop")).startsWith("0 ");
    assertThat(set().isRunning()).isFalse();
  }

  private static int freePort() throws IOException {
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return free.getLocalPort();
    }
  }

  /** Asks as a client that trusts only the CA of the set. */
  private int statusOf(URI page, String login) throws Exception {
    KeyStore store = KeyStore.getInstance("JKS");
    store.load(null, null);
    store.setCertificateEntry(
        "ca", Pem.certificates(new LocalTls(directory.resolve(SET)).caFile()).getFirst());
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(store);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, trust.getTrustManagers(), null);
    HttpsURLConnection request = (HttpsURLConnection) page.toURL().openConnection();
    request.setSSLSocketFactory(context.getSocketFactory());
    String basic = Base64.getEncoder().encodeToString(login.getBytes(StandardCharsets.UTF_8));
    request.setRequestProperty("Authorization", "Basic " + basic);
    try {
      return request.getResponseCode();
    } finally {
      request.disconnect();
    }
  }
}
