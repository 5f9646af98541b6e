// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.tapdb.acceptance.packages.Packages.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The shell commands of the Dockerfile, without Docker, on small stand-ins for the packages. */
class ImageTest {
  /** Makes an archive whose program fails when it has to start Java. */
  private static final String PACKAGE =
      """
      name=tapdb-1.0-${SYSTEM:-linux}-$(uname -m)
      mkdir -p $name/bin
      printf '#!/bin/sh\\n[ $1 = --version ]\\n' >$name/bin/tapdb
      chmod +x $name/bin/tapdb
      tar -czf $name.tar.gz $name
      rm -r $name
      """;

  @TempDir private Path context;

  private static List<String> steps() throws IOException {
    return Files.readString(Build.PROJECT.resolve("dist/Dockerfile"))
        .replace("\\\n", "")
        .lines()
        .filter(line -> line.startsWith("RUN "))
        .map(line -> line.substring("RUN ".length()))
        .toList();
  }

  private Run run(String script) throws Exception {
    return Run.of(new ProcessBuilder("sh", "-c", script).directory(context.toFile()));
  }

  private Run firstStage(String version) throws Exception {
    return run("VERSION=" + version + "; " + steps().getFirst());
  }

  @Test
  void aCheckoutIsPackagedInTheFirstStage() throws Exception {
    Files.writeString(context.resolve("pom.xml"), "");
    Files.setPosixFilePermissions(
        Files.writeString(context.resolve("tapdb"), "#!/bin/sh\n" + PACKAGE),
        PosixFilePermissions.fromString("rwx------"));

    firstStage("1.0").succeeded();

    run("test -x unpacked/tapdb-1.0-linux-*/bin/tapdb").succeeded();
  }

  @Test
  void anArchiveIsTakenOnlyForItsVersionAndLinux() throws Exception {
    run("SYSTEM=darwin; " + PACKAGE).succeeded();
    Run onAMac = firstStage("1.0");
    run(PACKAGE).succeeded();

    assertThat(onAMac.code()).isEqualTo(1);
    assertThat(onAMac.output()).contains("there is no tapdb-1.0-linux-", "from the checkout");
    assertThat(firstStage("1.1").code()).isEqualTo(1);
    firstStage("1.0").succeeded();
  }

  @Test
  void theBuildFailsIfJavaDoesNotStart() throws Exception {
    run(PACKAGE).succeeded();
    firstStage("1.0").succeeded();
    String path = "PATH=$(echo $PWD/unpacked/*/bin); ";

    run(path + "tapdb --version").succeeded();
    assertThat(run(path + steps().getLast()).code()).isEqualTo(1);
  }
}
