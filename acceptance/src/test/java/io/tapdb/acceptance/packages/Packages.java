// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.packages;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.StoreScope;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;

/** The packages of this build, with the archive unpacked in a directory whose name has a blank. */
public final class Packages implements AutoCloseable {
  private static final Path MADE = Build.PROJECT.resolve("acceptance/target/packages");

  private final Path directory;

  /** The exit code of a process, and all that it has printed. */
  public record Run(int code, String output) {
    public static Run of(ProcessBuilder builder) throws IOException, InterruptedException {
      Process process = builder.redirectErrorStream(true).start();
      process.getOutputStream().close();
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      return new Run(process.waitFor(), output);
    }

    /** The output, if the process has succeeded. */
    public String succeeded() {
      assertThat(code).as(output).isZero();
      return output;
    }
  }

  /** Makes the packages once for all tests that have them as a parameter. */
  public static final class Shared implements ParameterResolver {
    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
      return parameter.getParameter().getType() == Packages.class;
    }

    @Override
    public Packages resolveParameter(ParameterContext parameter, ExtensionContext context) {
      Path build = Build.directory();
      return context
          .getStore(StoreScope.LAUNCHER_SESSION, ExtensionContext.Namespace.GLOBAL)
          .computeIfAbsent(Packages.class, key -> made(build), Packages.class);
    }

    private static Packages made(Path build) {
      try {
        return new Packages(build);
      } catch (IOException | InterruptedException failed) {
        throw new ParameterResolutionException("the packages were not made", failed);
      }
    }
  }

  private Packages(Path build) throws IOException, InterruptedException {
    directory = Files.createTempDirectory("packages").toRealPath();
    makeOnce(build);
    String place = Files.createDirectory(unpacked()).toString();
    String archive = file(".tar.gz").toString();
    Run.of(new ProcessBuilder("tar", "-xzf", archive, "--strip-components=1", "-C", place))
        .succeeded();
  }

  /** The JVMs of one Maven run share the packages: the first makes them, and the others wait. */
  private static void makeOnce(Path build) throws IOException, InterruptedException {
    Path stamp = MADE.resolve("run-" + System.getProperty("tapdb.run", "" + UUID.randomUUID()));
    Path lock = Files.createDirectories(MADE.getParent()).resolve("packages.lock");
    try (FileChannel turn =
        FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      turn.lock();
      if (Files.exists(stamp)) {
        return;
      }
      Run.of(new ProcessBuilder("rm", "-rf", MADE.toString())).succeeded();
      Path make = Build.PROJECT.resolve("dist/src/main/package/make");
      ProcessBuilder making =
          new ProcessBuilder(make.toString(), build.toString(), "--dir", MADE.toString());
      making.environment().put("JAVA_HOME", System.getProperty("java.home"));
      assertThat(Run.of(making).succeeded()).doesNotContain("warning");
      Files.createFile(stamp);
    }
  }

  /** The package whose name has this ending. */
  public Path file(String ending) throws IOException {
    try (Stream<Path> all = Files.list(MADE)) {
      return all.filter(file -> file.toString().endsWith(ending)).findFirst().orElseThrow();
    }
  }

  /** The content of the archive. */
  public Path unpacked() {
    return directory.resolve("my programs");
  }

  @Override
  public void close() throws IOException {
    new ProcessBuilder("rm", "-rf", directory.toString()).start().onExit().join();
  }
}
