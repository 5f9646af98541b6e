// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.tapdb.replica.port.Machine.Figure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads directories that are laid out like {@code /proc} and the control groups. */
final class LinuxMachineTest {
  private static final String UNIFIED =
      "30 23 0:26 / /sys/fs/cgroup rw,nosuid shared:4 - cgroup2 cgroup2 rw,nsdelegate";

  @TempDir Path root;

  private void write(String name, String... lines) throws IOException {
    Path file = root.resolve(name);
    Files.createDirectories(file.getParent());
    Files.write(file, List.of(lines));
  }

  private Map<Figure, Long> read() {
    return new LinuxMachine(root).read();
  }

  @Test
  void theFiguresOfProc() throws IOException {
    write("proc/stat", "cpu  100 20 3 5000 600 4 5 70 11 12", "cpu0 1 1 1 1 1 1 1 1 1 1");
    write("proc/vmstat", "pswpinx 1", "pswpin 42", "pswpout 7");
    write("proc/self/status", "Name:\tjava", "VmSwap:\t       8 kB");
    write("proc/self/stat", "7 (a) b (c) S 1 7 7 0 -1 4194304 900 0 33 0 5 6");
    write("proc/pressure/io", "some avg10=0.92 avg60=1.57 total=12", "full avg10=0.2 total=11");
    write("proc/pressure/memory", "some avg10=0.00 total=3");
    write("proc/self/task/7/schedstat", "1000 200 3");
    write("proc/self/task/8/schedstat", "1000 50 1");

    assertThat(read())
        .containsOnly(
            entry(Figure.BUSY_NANOS, 1_320_000_000L),
            entry(Figure.IDLE_NANOS, 56_000_000_000L),
            entry(Figure.STOLEN_NANOS, 700_000_000L),
            entry(Figure.SWAP_INS, 42L),
            entry(Figure.SWAPPED_BYTES, 8192L),
            entry(Figure.MAJOR_FAULTS, 33L),
            entry(Figure.IO_STALL_NANOS, 12_000L),
            entry(Figure.MEMORY_STALL_NANOS, 3000L),
            entry(Figure.CPU_WAIT_NANOS, 250L),
            entry(Figure.TIMESLICES, 4L));
  }

  @Test
  void absentAndMalformedFilesGiveNoFigure() throws IOException {
    assertThat(read()).isEmpty();

    for (String name : List.of("stat", "vmstat", "self/stat", "self/status", "pressure/io")) {
      write("proc/" + name, "cpu 1 2", "pswpin many", "VmSwap:", "some total=-1", "");
    }
    write("proc/self/task/7/schedstat", "0 0 0");
    write("proc/self/cgroup", "nonsense", "0::/");
    write("proc/self/mountinfo", "", "- cgroup2", UNIFIED);
    write("sys/fs/cgroup/cpu.max", "50000 0");
    assertThat(read()).isEmpty();
  }

  @Test
  void theWaitsOfThreadsThatHaveEndedStayInTheTotal() throws IOException {
    LinuxMachine machine = new LinuxMachine(root);
    write("proc/self/task/1/schedstat", "0 100 1");
    write("proc/self/task/2/schedstat", "0 500 5");
    write("proc/self/task/3/schedstat", "0 900 9");
    assertThat(machine.read()).containsEntry(Figure.CPU_WAIT_NANOS, 1500L);

    write("proc/self/task/1/schedstat", "0 101 2");
    Files.delete(root.resolve("proc/self/task/2/schedstat"));
    Files.delete(root.resolve("proc/self/task/2"));
    // another thread with the same id
    write("proc/self/task/3/schedstat", "0 20 1");
    assertThat(machine.read()).containsEntry(Figure.CPU_WAIT_NANOS, 1521L);
  }

  @Test
  void versionTwoIsThrottledByTheTightestOfItsGroups() throws IOException {
    write("proc/self/cgroup", "0::/pod/node");
    write("proc/self/mountinfo", UNIFIED);
    write("proc/pressure/io", "some total=999");
    write("sys/fs/cgroup/pod/node/io.pressure", "some avg10=0.00 total=5");
    write("sys/fs/cgroup/pod/node/cpu.max", "200000 100000");
    write("sys/fs/cgroup/pod/node/cpu.stat", "nr_periods 1", "nr_throttled 0", "throttled_usec 0");
    write("sys/fs/cgroup/pod/cpu.max", "50000 100000");
    write("sys/fs/cgroup/pod/cpu.stat", "nr_periods 9", "nr_throttled 4", "throttled_usec 70");

    assertThat(read())
        .containsOnly(
            entry(Figure.QUOTA_MILLICPUS, 500L),
            entry(Figure.QUOTA_PERIODS, 9L),
            entry(Figure.THROTTLED_PERIODS, 4L),
            entry(Figure.THROTTLED_NANOS, 70_000L),
            entry(Figure.IO_STALL_NANOS, 5000L));
  }

  @Test
  void versionOneInAContainerThatSeesOnlyItsOwnGroup() throws IOException {
    write("proc/self/cgroup", "5:cpuset:/other", "4:cpu,cpuacct:/docker/abc");
    write(
        "proc/self/mountinfo",
        "1 0 0:1 /docker/abc /sys/fs/cgroup/cpuset ro - cgroup cgroup rw,cpuset",
        "2 0 0:2 /docker/abc /sys/fs/cgroup/cpu,cpuacct ro master:9 - cgroup cgroup rw,cpu,cpuacct");
    String group = "sys/fs/cgroup/cpu,cpuacct/";
    write(group + "cpu.cfs_quota_us", "150000");
    write(group + "cpu.cfs_period_us", "100000");
    write(group + "cpu.stat", "nr_periods 9", "nr_throttled 4", "throttled_time 70");

    assertThat(read())
        .containsEntry(Figure.QUOTA_MILLICPUS, 1500L)
        .containsEntry(Figure.THROTTLED_NANOS, 70L);

    write(group + "cpu.cfs_quota_us", "-1");
    assertThat(read()).as("without a quota").isEmpty();
  }

  @Test
  void theQuotaOfAnotherGroupIsNotTakenForOurs() throws IOException {
    write("proc/self/mountinfo", UNIFIED);
    write("sys/fs/cgroup/cpu.max", "50000 100000");
    write("proc/self/cgroup", "0::/../outside");
    assertThat(read()).isEmpty();

    write("proc/self/cgroup", "0::/");
    assertThat(read()).containsOnlyKeys(Figure.QUOTA_MILLICPUS);
    write("sys/fs/cgroup/cpu.max", "max 100000");
    assertThat(read()).isEmpty();
  }
}
