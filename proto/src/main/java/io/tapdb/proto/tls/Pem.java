// SPDX-License-Identifier: Apache-2.0
package io.tapdb.proto.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509CRL;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads PEM files. Blocks of other kinds and text between the blocks are skipped. Every failure is
 * an {@link IOException} whose message names the file and the cause in one line.
 */
public final class Pem {
  /** Far more than the CAs of a system take; long revocation lists fit too. */
  private static final int MAX_BYTES = 64 << 20;

  private static final Pattern BLOCK =
      Pattern.compile("(?s)-----BEGIN ([A-Z0-9 ]+)-----(.*?)-----END \\1-----");

  private Pem() {}

  /** One block of a file, such as a {@code CERTIFICATE}. */
  record Block(String label, String body) {
    /** The whole block with lines that are not indented, whatever they were in the file. */
    String text() {
      String lines = body.strip().lines().map(String::strip).collect(Collectors.joining("\n"));
      return "-----BEGIN " + label + "-----\n" + lines + "\n-----END " + label + "-----\n";
    }

    byte[] bytes() {
      return Base64.getMimeDecoder().decode(body);
    }
  }

  /** The certificates of a file in their order; at least one. */
  public static List<X509Certificate> certificates(Path file) throws IOException {
    return certificates(file, blocks(file));
  }

  static List<X509Certificate> certificates(Path file, List<Block> blocks) throws IOException {
    return parse(
        file,
        blocks.stream().filter(block -> block.label().matches("(X509 |TRUSTED )?CERTIFICATE")),
        "certificate",
        (factory, bytes) -> (X509Certificate) factory.generateCertificate(bytes));
  }

  /** The revocation lists of a file; at least one. */
  public static List<X509CRL> revocationLists(Path file) throws IOException {
    return parse(
        file,
        blocks(file).stream().filter(block -> block.label().equals("X509 CRL")),
        "revocation list",
        (factory, bytes) -> (X509CRL) factory.generateCRL(bytes));
  }

  private interface Parser<T> {
    T parse(CertificateFactory factory, InputStream bytes) throws GeneralSecurityException;
  }

  private static <T> List<T> parse(Path file, Stream<Block> blocks, String what, Parser<T> parser)
      throws IOException {
    List<T> parsed = new ArrayList<>();
    try {
      CertificateFactory factory = CertificateFactory.getInstance("X.509");
      for (Block block : blocks.toList()) {
        parsed.add(parser.parse(factory, new ByteArrayInputStream(block.bytes())));
      }
    } catch (GeneralSecurityException | IllegalArgumentException damaged) {
      throw new IOException(file + " has a damaged " + what + ": " + damaged.getMessage(), damaged);
    }
    if (parsed.isEmpty()) {
      throw new IOException(file + " has no " + what + " in PEM format");
    }
    return List.copyOf(parsed);
  }

  static List<Block> blocks(Path file) throws IOException {
    return BLOCK.matcher(text(file)).results().map(Pem::block).toList();
  }

  private static Block block(MatchResult found) {
    return new Block(found.group(1), found.group(2));
  }

  private static String text(Path file) throws IOException {
    byte[] bytes;
    try (InputStream in = Files.newInputStream(file)) {
      bytes = in.readNBytes(MAX_BYTES + 1);
    } catch (NoSuchFileException missing) {
      throw new IOException(file + " does not exist", missing);
    } catch (AccessDeniedException denied) {
      throw new IOException(file + " may not be read by this user", denied);
    } catch (IOException unreadable) {
      throw new IOException(file + " cannot be read: " + unreadable.getMessage(), unreadable);
    }
    if (bytes.length > MAX_BYTES) {
      throw new IOException(file + " is too large for a PEM file");
    }
    return new String(bytes, StandardCharsets.ISO_8859_1);
  }
}
