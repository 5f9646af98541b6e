// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.packages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import io.tapdb.harness.set.Ports;
import io.tapdb.testkit.TestCa;
import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.HttpsURLConnection;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.openssl.PKCS8Generator;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.openssl.jcajce.JceOpenSSLPKCS8EncryptorBuilder;
import org.bson.Document;
import org.bson.RawBsonDocument;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs every command, and every option that loads other code, from the archive with an empty
 * environment. The steps build on each other; most use one node with TLS and access control.
 */
@Tag("release")
@ExtendWith(Packages.Shared.class)
class EveryCommandTest {
  private static final Pattern LISTED = Pattern.compile("(?m)^  ([a-z]+)  ");
  private static final String PATIENT = "serverSelectionTimeoutMS=120000";
  private static final String SUBJECT = "CN=reader,O=Clients";

  private static final String CONFIGURATION =
      """
      storage: {dbPath: données}
      systemLog: {path: node.log}
      security: {authorization: enabled}
      auditLog: {destination: file, path: audit.log, format: JSON}
      metrics: {port: 0}
      net:
        tls:
          mode: preferTLS
          certificateKeyFile: node.pem
          certificateKeyFilePassword: secret
          CAFile: ca.pem
          CRLFile: ca.crl
          allowConnectionsWithoutCertificates: true
      """;

  @TempDir private Path directory;

  private BareShell shell;
  private BareShell.Node node;
  private TokenIssuer issuer;
  private TestCa ca;
  private TestCa.Issued client;

  @TestFactory
  Stream<DynamicTest> everyCommandRunsFromTheArchive(Packages packages) throws IOException {
    shell = new BareShell(packages.unpacked(), directory);
    return Stream.of(
        dynamicTest("start", this::start),
        dynamicTest("shell", this::queries),
        dynamicTest("logins and compressions", this::loginsAndCompressions),
        dynamicTest("single sign-on", this::singleSignOn),
        dynamicTest("advice on indexes", this::advice),
        dynamicTest("import of encodings", this::encodings),
        dynamicTest("export and import of formats", this::formats),
        dynamicTest("stat, top and report", this::monitors),
        dynamicTest("at a terminal", this::terminal),
        dynamicTest("metrics", this::metrics),
        dynamicTest("SIGUSR1", this::rotation),
        dynamicTest("rollback", this::rollback),
        dynamicTest("undo", this::undo),
        dynamicTest("cluster, the nightly example and migrate", this::cluster),
        dynamicTest("cluster with TLS, and resync", this::resync),
        dynamicTest("the takeover of a move", this::takeover),
        dynamicTest("backup, drill, restore, inspect and user", this::backup),
        dynamicTest("the memory engine", this::memoryEngine),
        dynamicTest("sim", this::sim),
        dynamicTest("demo", this::demo),
        dynamicTest("no command of the help is left out", this::help));
  }

  @AfterEach
  void stopNodes() {
    if (shell != null) {
      shell.close();
    }
    if (issuer != null) {
      issuer.close();
    }
  }

  private void start() throws Exception {
    ca = TestCa.create(directory, "ca");
    ca.revoke(ca.issue("revoked", "CN=revoked,O=Clients"));
    encryptKey(ca.issue("node", "CN=node,O=Nodes"));
    client = ca.issue("client", SUBJECT);
    encryptKey(client);
    issuer = new TokenIssuer();
    Files.writeString(directory.resolve("node.conf"), CONFIGURATION + issuer.configuration());

    node =
        shell.start(
            "TAPDB_INITDB_ROOT_USERNAME=søren TAPDB_INITDB_ROOT_PASSWORD=κλειδί"
                + " start --config node.conf --javascript");

    String place = "127.0.0.1:" + node.port() + "/shop?" + PATIENT;
    shell.define("anonymous", "tapdb://" + place);
    shell.define("uri", "tapdb://søren:κλειδί@" + place + "&authSource=admin");
  }

  private static void encryptKey(TestCa.Issued issued) throws Exception {
    JceOpenSSLPKCS8EncryptorBuilder encryption =
        new JceOpenSSLPKCS8EncryptorBuilder(PKCS8Generator.AES_256_CBC)
            .setProvider(new BouncyCastleProvider())
            .setPassword("secret".toCharArray());
    try (Writer file = Files.newBufferedWriter(issued.file());
        JcaPEMWriter pem = new JcaPEMWriter(file)) {
      pem.writeObject(issued.certificate());
      pem.writeObject(new JcaPKCS8Generator(issued.key(), encryption.build()));
    }
  }

  /**
   * Collations, stemmers, geometry, decimals, percentiles, time zones, the shell's locales,
   * scripts.
   */
  private void queries() throws Exception {
    String output =
        shell.run(
            """
            TAPDB_PASSWORD=κλειδί tapdb shell "$anonymous&authSource=admin" -u søren --quiet --eval '
              db.städte.insertMany([
                {_id: "Örebro", note: "castles", at: [15.2, 59.3], n: NumberDecimal(1)},
                {_id: "Zürich", note: "lakes", at: [8.5, 47.4], n: NumberDecimal(3)}]);
              db.städte.createIndex({note: "text"});
              db.städte.createIndex({at: "2dsphere"});
              print(db.städte.find().sort({_id: 1}).collation({locale: "de"}).toArray()[0]._id);
              print(db.städte.findOne({$text: {$search: "lake"}})._id);
              print(db.städte.findOne({at: {$near: {$geometry: {type: "Point", coordinates: [15, 59]}}}})._id);
              const all = db.städte.aggregate([
                {$group: {_id: 0, n: {$median: {input: "$n", method: "approximate"}}}},
                {$set: {e: {$toString: {$round: [{$exp: NumberDecimal(1)}, 3]}},
                        hour: {$hour: {date: new Date(0), timezone: "Asia/Seoul"}}}}]).toArray()[0];
              print(all.n, all.e, all.hour);
              print(new Date(0).toLocaleTimeString("de", {timeZone: "Asia/Tokyo"}), /ü+/u.test("Zürich"));
              print(db.städte.mapReduce(function () { emit(0, this._id.length) },
                function (key, all) { return Array.sum(all) }, {out: {inline: 1}}).results[0].value);
              db.createUser({user: "clerk", pwd: "plain", roles: ["read"]});
              void db.getSiblingDB("$external").createUser(
                {user: "CN=reader,O=Clients", roles: [{role: "root", db: "admin"}]})'
            """);

    assertThat(output).isEqualTo("Örebro\nZürich\nÖrebro\n1 2.718 9\n09:00:00 true\n12\n");
  }

  private void loginsAndCompressions() throws Exception {
    String count = " --quiet --eval 'db.städte.countDocuments()'";
    shell.define(
        "x509",
        "--tls --tlsCAFile ca.pem --tlsCertificateKeyFile client.pem"
            + " --tlsCertificateKeyFilePassword secret --authenticationMechanism MONGODB-X509");
    assertThat(shell.run("tapdb shell $anonymous $x509" + count)).isEqualTo("2\n");
    String sha1 = " -u clerk -p plain --authenticationMechanism SCRAM-SHA-1";
    assertThat(shell.run("TAPDB_JAVA_OPTS=-XX:+UseZGC tapdb shell $anonymous" + sha1 + count))
        .isEqualTo("2\n");
    for (String compressor : List.of("snappy", "zlib", "zstd")) {
      String uri = "mongodb://clerk:plain@127.0.0.1:" + node.port() + "/shop?compressors=";
      try (MongoClient official = MongoClients.create(uri + compressor)) {
        Document hello = new Document("hello", 1).append("compression", List.of(compressor));
        assertThat(official.getDatabase("shop").getCollection("städte").countDocuments())
            .isEqualTo(2);
        assertThat(official.getDatabase("shop").runCommand(hello).get("compression"))
            .isEqualTo(List.of(compressor));
      }
    }
  }

  /** The node fetches the provider's keys with the HTTP client of its own Java runtime. */
  private void singleSignOn() throws Exception {
    Files.writeString(directory.resolve("token.jwt"), issuer.token("ann", "sales"));
    String output =
        shell.run(
            """
            tapdb shell $uri --quiet --eval 'void db.getSiblingDB("admin").createRole(
              {role: "idp/sales", privileges: [], roles: [{role: "read", db: "shop"}]})'
            tapdb shell $anonymous --oidcTokenFile token.jwt --quiet --eval '
              print(db.runCommand({connectionStatus: 1}).authInfo.authenticatedUsers[0].user);
              print(db.städte.countDocuments())'
            """);

    assertThat(output).isEqualTo("idp/ann\n2\n");
  }

  private void advice() throws Exception {
    String output =
        shell.run(
            """
            tapdb shell $uri --quiet --eval '
              db.orders.insertMany(Array.from({length: 2000}, (_, i) => ({customer: i % 200, at: i})));
              db.orders.find({customer: 42}).sort({at: -1}).limit(5).toArray();
              db.orders.indexAdvice()'
            """);

    assertThat(output).contains("createIndex({\"customer\": 1, \"at\": -1})");
  }

  private void encodings() throws Exception {
    Map<String, String> texts =
        Map.of(
            "windows-1252", "Señor Jürgen Groß aus São Paulo",
            "windows-1251", "Поезд отправляется с третьего пути через десять минут",
            "UTF-16LE", "Plain letters",
            "IBM037", "From a mainframe");
    for (Map.Entry<String, String> text : texts.entrySet()) {
      String table = "name,text\n" + text.getKey() + "," + text.getValue() + "\n";
      Files.writeString(directory.resolve("table.csv"), table, Charset.forName(text.getKey()));
      String named = text.getKey().startsWith("IBM") ? " --encoding " + text.getKey() : "";
      shell.run("tapdb import $uri --collection texts --file table.csv" + named);
    }

    assertThat(shell.run("tapdb export $uri --collection texts")).contains(texts.values());
  }

  private void formats() throws Exception {
    String output =
        shell.run(
            """
            for file in é.csv.gz é.bson; do
              tapdb export $uri --collection städte --query '{"_id": "Zürich"}' --file $file
              tapdb import $uri --collection $file --file $file
            done
            tapdb export $uri --collection städte --type array | tapdb import $uri --collection copy
            """);

    assertThat(output.lines().filter(line -> line.contains("1 documents imported"))).hasSize(2);
    assertThat(output).contains("2 documents imported");
    String typed =
        """
        printf '_id.string();day.date_ms(dd.MM.yyyy)\\n007;05.01.2024\\n' |
          tapdb import $uri --collection typed --type csv --columnsHaveTypes
        tapdb export $uri --collection typed
        """;
    assertThat(shell.run(typed)).contains("\"007\"", "$date");
  }

  private void monitors() throws Exception {
    String host = "127.0.0.1:" + node.port();
    assertThat(shell.run("tapdb stat $uri --count 1")).contains(host);
    assertThat(shell.run("tapdb top $uri --count 1")).contains(host);
    assertThat(shell.run("tapdb report $uri --dot links.dot; cat links.dot"))
        .contains("städte", "digraph");
  }

  /** The line editor with its native library, the full screen, and the progress bar. */
  private void terminal() throws Exception {
    assumeTrue(shell.run("script --version 2>&1 || true").contains("util-linux"), "no script");
    String output =
        shell.run(
            """
            terminal() { TERM=xterm HOME=$PWD few=$few uri=$uri timeout 300 script -qefc "$1" screen; }
            # keys that come before the prompt may be lost
            keys() {
              until grep -qs 12321 screen; do printf '111 * 111\\r' || return; sleep 1; done
              while printf 'exit\\r'; do sleep 1; done
            }
            terminal '"$few/tapdb" shell "$uri"' < <(keys 2>/dev/null)
            terminal '"$few/tapdb" top "$uri" --count 1'
            terminal '"$few/tapdb" import "$uri" --collection bar --file é.bson'
            """);

    assertThat(output).contains("12321", "q: quit", "1 documents imported");
  }

  private void metrics() throws Exception {
    String port = shell.run("sed -n 's/.*scrapes.*\"port\": *\\([0-9]*\\).*/\\1/p' node.log");
    URI address = URI.create("https://127.0.0.1:" + port.strip() + "/metrics");
    HttpsURLConnection scrape = (HttpsURLConnection) address.toURL().openConnection();
    scrape.setSSLSocketFactory(ca.clientContext(client).getSocketFactory());

    try (InputStream page = scrape.getInputStream()) {
      assertThat(new String(page.readAllBytes(), StandardCharsets.UTF_8))
          .contains("tapdb_documents_total");
    }
  }

  private void rotation() throws Exception {
    shell.define("pid", Long.toString(node.process().pid()));
    String files =
        shell.run(
            """
            kill -USR1 $pid
            until compgen -G 'node.log.*' && compgen -G 'audit.log.*' && [[ -s node.log ]]; do
              kill -0 $pid && ((SECONDS < 120)) || exit 1
              sleep 0.1
            done
            cat node.log.*
            """);

    assertThat(files).contains("Waiting for connections");
    assertThat(node.process().isAlive()).isTrue();
  }

  private void undo() throws Exception {
    assertThat(shell.run("tapdb undo $uri")).contains("Undo is off");
  }

  private void rollback() throws Exception {
    ByteBuffer changes = ByteBuffer.allocate(200);
    Stream.of("{format: 1, ns: 'shop.lost'}", "{after: {_id: 7}}", "{end: {$numberLong: '1'}}")
        .forEach(json -> changes.put(RawBsonDocument.parse(json).getByteBuffer().asNIO()));
    Path saved = Files.createDirectories(directory.resolve("former/rollback.changes/shop.lost"));
    Files.write(
        saved.resolve("2026-03-04T05-06-07.0.bson"),
        Arrays.copyOf(changes.array(), changes.position()));

    assertThat(shell.run("tapdb rollback list --dbpath former")).contains("shop.lost");
    assertThat(shell.run("tapdb rollback restore $uri --dbpath former")).contains("1 put back");
  }

  /** A set with a key file and another collector, on a system with hardly any programs. */
  private void cluster() throws Exception {
    shell.define("port", Integer.toString(Ports.next()));
    String output =
        shell.run(
            """
            trap 'tapdb cluster stop --dir set' EXIT
            PATH=$few TAPDB_JAVA_OPTS=-XX:+UseG1GC tapdb cluster start --dir set --members 1 --base-port $port --auth
            tapdb cluster status --dir set
            tapdb shell $uri --quiet "$archive/examples/nightly-sync/trades.js"
            "$archive/examples/nightly-sync/sync.sh" $uri "tapdb://root:$(<set/password)@127.0.0.1:$port" out in
            tapdb migrate check --from "mongodb://root:$(<set/password)@127.0.0.1:$port/?compressors=zstd"
            files='tlsCAFile=ca.pem&tlsCertificateKeyFile=client.pem&tlsCertificateKeyFilePassword=secret'
            tapdb migrate check --from "$anonymous&$files&authMechanism=MONGODB-X509" 2>&1 || true
            """);

    assertThat(output)
        .contains(
            "PRIMARY",
            "Restored collection \"db1.mt\"",
            "Nothing stands in the way",
            "--from is no replica set");
  }

  /** The certificates are made without any other program, and the copy passes through TLS. */
  private void resync() throws Exception {
    shell.define("port", Integer.toString(Ports.next(2)));
    String output =
        shell.run(
            """
            trap 'tapdb cluster stop --dir secured' EXIT
            export TAPDB_JAVA_OPTS=-XX:TieredStopAtLevel=1
            PATH=$few tapdb cluster start --dir secured --members 2 --base-port $port --auth --tls --memoryMB 768
            export TAPDB_PASSWORD=$(<secured/password)
            at() { tapdb shell "tapdb://127.0.0.1:$1" --tlsCAFile secured/tls/ca.pem -u root --quiet --eval "$2"; }
            at "$port/?replicaSet=rs0" 'db.stock.insertOne({_id: "recopied"}, {writeConcern: {w: 2}})'
            other=$(tapdb cluster status --dir secured | awk '$3 == "SECONDARY" {print $2}')
            at "$other/?directConnection=true" 'db.adminCommand({resync: 1})'
            until grep -q 7310924 secured/$other/tapdb.log; do ((SECONDS < 600)) || exit 1; sleep 0.2; done
            at "$other/?directConnection=true&readPreference=secondaryPreferred" '
              for (let tries = 600; tries > 0 && !db.hello().secondary; tries--) sleep(100);
              print("found " + db.stock.findOne()._id)'
            """);

    assertThat(output).contains("https://127.0.0.1:", "found recopied");
  }

  /** The origin is lost during a move. The target serves, and lets documents expire again. */
  private void takeover() throws Exception {
    shell.define("old", Integer.toString(Ports.next()));
    shell.define("new", Integer.toString(Ports.next()));
    String output =
        shell.run(
            """
            trap 'kill $(jobs -p) 2>/dev/null || true; tapdb cluster stop --dir old; tapdb cluster stop --dir new' EXIT
            export TAPDB_JAVA_OPTS=-XX:TieredStopAtLevel=1
            tapdb cluster start --dir old --members 1 --base-port $old
            tapdb cluster start --dir new --members 1 --base-port $new
            tapdb shell tapdb://127.0.0.1:$old/shop --quiet --eval '
              db.visits.insertOne({_id: "moved"});
              db.visits.createIndex({at: 1}, {expireAfterSeconds: 86400})'
            sides="--from mongodb://127.0.0.1:$old --to mongodb://127.0.0.1:$new"
            "$few/tapdb" migrate run $sides >move.log 2>&1 &
            until [[ $(tapdb migrate status $sides --json 2>&1) == *'"following"'* ]]; do
              kill -0 $! && ((SECONDS < 600)) || { cat move.log; exit 1; }
              sleep 1
            done
            tapdb cluster stop --dir old
            tapdb migrate takeover --at mongodb://127.0.0.1:$new
            tapdb shell tapdb://127.0.0.1:$new/shop --quiet --eval '
              print(db.visits.findOne()._id, db.visits.getIndexes()[1].expireAfterSeconds)'
            """);

    assertThat(output).contains("shop.visits: restored", "Switch the applications", "moved 86400");
  }

  private void backup() throws Exception {
    shell.run(
        """
        tapdb backup $anonymous $x509 --dir sauvegardé
        tapdb restore --dir sauvegardé --check
        tapdb restore --dir sauvegardé --dbpath restauré
        """);
    node.stop();

    assertThat(shell.run("tapdb restore --dir sauvegardé --drill"))
        .contains("The drill has passed");
    assertThat(shell.run("cat node.log*"))
        .containsPattern("\"s\": *\"I\"")
        .doesNotContainPattern("\"s\": *\"[EF]\"");
    assertThat(shell.run("tapdb inspect données --verify")).contains("shop.städte");
    assertThat(shell.run("tapdb inspect restauré --documents shop.städte")).contains("Zürich");
    assertThat(shell.run("echo νέο | tapdb user reset --dbpath données søren; ls données"))
        .contains("user-reset.json");
  }

  private void memoryEngine() throws Exception {
    BareShell.Node memory =
        shell.start("start --dbpath memory --storageEngine memory --logpath memory.log");
    try (MongoClient official = MongoClients.create("mongodb://127.0.0.1:" + memory.port())) {
      Document document = new Document("_id", "kept off the heap");
      official.getDatabase("shop").getCollection("stock").insertOne(document);
      official.getDatabase("admin").runCommand(new Document("fsync", 1));

      assertThat(official.getDatabase("shop").getCollection("stock").find())
          .containsExactly(document);
    }
    memory.stop();
  }

  private void sim() throws Exception {
    assertThat(shell.run("tapdb sim --seed 3 --members 3 --auth --steps 5")).contains("seed 3");
  }

  private void demo() throws Exception {
    String output =
        shell.run(
            """
            for n in {1..50}; do printf '{"shelf": %d, "count": %d}\\n' $((n % 5)) $n; done >few.ndjson
            TAPDB_JAVA_OPTS=-XX:TieredStopAtLevel=1 tapdb demo --data few.ndjson
            """);

    assertThat(output).contains("Every check passed.");
  }

  private void help() throws Exception {
    String help = shell.run("tapdb --help");

    assertThat(LISTED.matcher(help).results().map(command -> command.group(1)))
        .contains("start", "sim")
        .isSubsetOf(shell.commands());
  }
}
