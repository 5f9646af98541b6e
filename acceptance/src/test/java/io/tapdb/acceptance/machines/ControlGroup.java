// SPDX-License-Identifier: Apache-2.0
package io.tapdb.acceptance.machines;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A control group that limits memory, where one can be made.
 *
 * @param prefix runs a command in the group; empty if there is none
 * @param directory what has to be removed afterwards, or null
 */
public record ControlGroup(List<String> prefix, Path directory) implements AutoCloseable {
  private static final String CONTROLLER = ":memory:";

  public static ControlGroup of(int megabytes) throws IOException, InterruptedException {
    ControlGroup group = belowOwn(megabytes);
    group = group == null ? ofSystemd(megabytes) : group;
    System.out.println(group == null ? "No control group can be made here" : "In a control group");
    return group == null ? new ControlGroup(List.of(), null) : group;
  }

  /** With version 1, a process that may write to its own group can make one inside it. */
  private static ControlGroup belowOwn(int megabytes) throws IOException {
    for (String line : Files.readAllLines(Path.of("/proc/self/cgroup"))) {
      int at = line.indexOf(CONTROLLER);
      Path own = Path.of("/sys/fs/cgroup/memory", line.substring(line.lastIndexOf(':') + 1));
      if (at >= 0 && Files.isWritable(own)) {
        Path group = Files.createTempDirectory(own, "tapdb");
        // a process of another user reads its limit too
        Files.setAttribute(group, "unix:mode", 0755);
        Files.writeString(group.resolve("memory.limit_in_bytes"), megabytes + "M");
        String enter = "echo $$ >\"$0/cgroup.procs\" && exec \"$@\"";
        return new ControlGroup(List.of("sh", "-c", enter, group.toString()), group);
      }
    }
    return null;
  }

  private static ControlGroup ofSystemd(int megabytes) throws InterruptedException {
    for (String manager : List.of("--user", "--system")) {
      List<String> prefix =
          List.of(
              "systemd-run",
              manager,
              "--scope",
              "--quiet",
              "--no-ask-password",
              "--property=MemoryMax=" + megabytes + "M",
              "--property=MemorySwapMax=0");
      List<String> trial = new ArrayList<>(prefix);
      trial.add("true");
      try {
        if (new ProcessBuilder(trial).start().waitFor() == 0) {
          return new ControlGroup(prefix, null);
        }
      } catch (IOException withoutSystemd) {
        break;
      }
    }
    return null;
  }

  @Override
  public void close() throws IOException {
    if (directory != null) {
      Files.delete(directory);
    }
  }
}
