// SPDX-License-Identifier: Apache-2.0
package io.tapdb.server.machine;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Finds the control groups of the process, of version 1 and 2, and what they say of its CPUs. */
final class ControlGroups {
  private static final int MOUNT_ROOT = 3;
  private static final int MOUNT_POINT = 4;

  /** The directories of the process's group of version 2 and of its parents, the nearest first. */
  private final List<Path> unified;

  /** The same for the controller {@code cpu} of version 1. */
  private final List<Path> legacy;

  /** A limit on CPU time, and the statistics of the group that has it. */
  record Quota(long millicpus, Path statistics) {}

  ControlGroups(Path root) {
    List<String> groups = KernelFile.read(root.resolve("proc/self/cgroup")).lines();
    List<String> mounts = KernelFile.read(root.resolve("proc/self/mountinfo")).lines();
    this.unified = directories(root, groups, mounts, "");
    this.legacy = directories(root, groups, mounts, "cpu");
  }

  /** The hierarchy of version 2 has no controller in its name. */
  private static List<Path> directories(
      Path root, List<String> groups, List<String> mounts, String controller) {
    for (String group : groups) {
      String[] fields = group.split(":", 3);
      if (fields.length == 3 && lists(fields[1], controller)) {
        return mounts.stream()
            .map(KernelFile::words)
            .filter(mount -> isOf(mount, controller))
            .map(mount -> upwards(root, mount, fields[2]))
            .filter(found -> !found.isEmpty())
            .findFirst()
            .orElse(List.of());
      }
    }
    return List.of();
  }

  private static boolean lists(String commaSeparated, String name) {
    return List.of(commaSeparated.split(",", -1)).contains(name);
  }

  private static boolean isOf(List<String> mount, String controller) {
    int type = mount.indexOf("-") + 1;
    if (type <= MOUNT_POINT || type >= mount.size()) {
      return false;
    }
    return controller.isEmpty()
        ? mount.get(type).equals("cgroup2")
        : mount.get(type).equals("cgroup") && lists(mount.getLast(), controller);
  }

  /** A container sees only a part of the hierarchy: what is below the root of the mount. */
  private static List<Path> upwards(Path root, List<String> mount, String group) {
    List<Path> found = new ArrayList<>();
    try {
      Path visible = Path.of(mount.get(MOUNT_ROOT));
      Path top = root.resolve(mount.get(MOUNT_POINT).substring(1));
      Path own = Path.of(group);
      // a group outside of the process's namespace begins with ".."
      if (own.equals(own.normalize())) {
        for (Path at = own; at != null && at.startsWith(visible); at = at.getParent()) {
          found.add(top.resolve(visible.relativize(at)));
        }
      }
    } catch (InvalidPathException notInThisLocale) {
      return List.of();
    }
    return found;
  }

  /** A file of the process's own group of version 2. */
  KernelFile own(String name) {
    return unified.isEmpty()
        ? new KernelFile(List.of())
        : KernelFile.read(unified.getFirst().resolve(name));
  }

  /** The tightest quota, which may be that of a parent, such as a pod or a slice. */
  Optional<Quota> quota() {
    return Stream.concat(
            unified.stream().map(ControlGroups::unifiedQuota),
            legacy.stream().map(ControlGroups::legacyQuota))
        .flatMap(Optional::stream)
        .min(Comparator.comparingLong(Quota::millicpus));
  }

  private static Optional<Quota> unifiedQuota(Path group) {
    List<String> max = KernelFile.read(group.resolve("cpu.max")).words();
    return quota(KernelFile.number(max, 0), KernelFile.number(max, 1), group);
  }

  private static Optional<Quota> legacyQuota(Path group) {
    return quota(
        KernelFile.number(KernelFile.read(group.resolve("cpu.cfs_quota_us")).words(), 0),
        KernelFile.number(KernelFile.read(group.resolve("cpu.cfs_period_us")).words(), 0),
        group);
  }

  private static Optional<Quota> quota(OptionalLong micros, OptionalLong period, Path group) {
    return micros.isEmpty() || period.orElse(0) == 0
        ? Optional.empty()
        : Optional.of(
            new Quota(1000 * micros.getAsLong() / period.getAsLong(), group.resolve("cpu.stat")));
  }
}
