// SPDX-License-Identifier: Apache-2.0
package io.tapdb.shell.cluster;

import io.tapdb.proto.tls.Pem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;

/** The TLS files of a local set, which only their owner can read. */
final class LocalTls {
  private static final String AUTHORITY = "ca.pem";
  private static final String MEMBER = "member.pem";

  private final Path directory;

  /** The files of the set in this directory. */
  LocalTls(Path set) {
    this.directory = set.resolve("tls");
  }

  /** The certificate that clients have to trust. */
  Path caFile() {
    return directory.resolve(AUTHORITY);
  }

  /** The options of all members. Clients need no certificate. */
  List<String> options() {
    return List.of(
        "--tlsMode=requireTLS",
        "--tlsCertificateKeyFile=" + directory.resolve(MEMBER),
        "--tlsCAFile=" + caFile(),
        "--tlsAllowConnectionsWithoutCertificates");
  }

  /**
   * Creates the files unless their directory exists. Files are never replaced, because clients
   * trust them, and they may be the user's own.
   *
   * @param isStopped whether no member runs, which would refuse a new CA
   * @throws ClusterFailure if the files are unusable
   */
  void prepare(Instant now, boolean isStopped) throws IOException {
    if (isStopped && !Files.exists(directory)) {
      create(now);
    }
    try {
      checkDates(caFile(), now);
      checkDates(directory.resolve(MEMBER), now);
    } catch (IOException unusable) {
      throw new ClusterFailure(
          unusable.getMessage()
              + "; for new certificates, stop the set, delete "
              + directory
              + " and start it again");
    }
  }

  /** The directory appears with both files, or not at all. */
  private void create(Instant now) throws IOException {
    Path unfinished = Files.createTempDirectory(directory.getParent(), "tls");
    try {
      Certificates made = new Certificates(now);
      write(unfinished.resolve(AUTHORITY), made.authority());
      write(unfinished.resolve(MEMBER), made.member());
    } catch (GeneralSecurityException unsupported) {
      throw new ClusterFailure("this Java cannot create certificates: " + unsupported.getMessage());
    }
    Files.move(unfinished, directory, StandardCopyOption.ATOMIC_MOVE);
  }

  private static void write(Path file, String text) throws IOException {
    Files.createFile(
        file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    Files.writeString(file, text);
  }

  /** A file of CAs may keep an old one beside its successor. */
  @SuppressWarnings("JavaUtilDate") // certificates have nothing else
  private static void checkDates(Path file, Instant now) throws IOException {
    Instant end = Instant.MIN;
    for (X509Certificate certificate : Pem.certificates(file)) {
      Instant own = certificate.getNotAfter().toInstant();
      end = own.isAfter(end) ? own : end;
    }
    if (end.isBefore(now)) {
      throw new IOException(file + " has expired at " + end);
    }
  }
}
