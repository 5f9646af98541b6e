// SPDX-License-Identifier: Apache-2.0
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/**
 * Packs TapDB's own jars anew, without the permissions of their files: Maven takes those from the
 * checkout, so they depend on a umask. The first argument is an SBOM, which gets the new checksums
 * if it exists; the others are the jars.
 */
final class Repack {
  private static final Pattern OWN_JAR = Pattern.compile(".*/tapdb-[^/]*\\.jar");
  private static final Pattern ALGORITHM = Pattern.compile("\"alg\" *: *\"([^\"]+)\"");

  private final List<String> algorithms;
  private String sbom;

  private Repack(String sbom) {
    this.sbom = sbom;
    algorithms = ALGORITHM.matcher(sbom).results().map(Repack::name).distinct().toList();
  }

  public static void main(String[] arguments) throws IOException, NoSuchAlgorithmException {
    Path sbom = Path.of(arguments[0]);
    Repack repack = new Repack(Files.exists(sbom) ? Files.readString(sbom) : "");
    for (String argument : List.of(arguments).subList(1, arguments.length)) {
      Path jar = Path.of(argument);
      Files.write(jar, repack.plain(Files.readAllBytes(jar)));
    }
    if (Files.exists(sbom)) {
      Files.writeString(sbom, repack.sbom);
    }
  }

  private static String name(MatchResult algorithm) {
    return algorithm.group(1);
  }

  private byte[] plain(byte[] jar) throws IOException, NoSuchAlgorithmException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(jar.length);
    try (ZipInputStream in = new ZipInputStream(new ByteArrayInputStream(jar));
        ZipOutputStream out = new ZipOutputStream(bytes)) {
      for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
        byte[] content = in.readAllBytes();
        add(out, entry, OWN_JAR.matcher(entry.getName()).matches() ? plain(content) : content);
      }
    }
    byte[] plain = bytes.toByteArray();
    for (String algorithm : algorithms) {
      sbom = sbom.replace(checksum(algorithm, jar), checksum(algorithm, plain));
    }
    return plain;
  }

  private static void add(ZipOutputStream out, ZipEntry like, byte[] content) throws IOException {
    CRC32 crc = new CRC32();
    crc.update(content);
    ZipEntry entry = new ZipEntry(like.getName());
    entry.setTimeLocal(like.getTimeLocal());
    entry.setMethod(like.getMethod());
    entry.setSize(content.length);
    entry.setCrc(crc.getValue());
    out.putNextEntry(entry);
    out.write(content);
  }

  private static String checksum(String algorithm, byte[] bytes) throws NoSuchAlgorithmException {
    return HexFormat.of().formatHex(MessageDigest.getInstance(algorithm).digest(bytes));
  }
}
