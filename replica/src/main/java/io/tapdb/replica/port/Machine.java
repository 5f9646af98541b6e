// SPDX-License-Identifier: Apache-2.0
package io.tapdb.replica.port;

import java.util.Map;

/** What the operating system tells of the node's process and of its machine. */
public interface Machine {
  /** A machine that tells nothing. */
  Machine UNKNOWN = Map::of;

  /** A figure of the system. All are totals since some start, unless they say otherwise. */
  enum Figure {
    /** The time that the threads of the process were ready to run, but had no CPU. */
    CPU_WAIT_NANOS,
    /** How often these threads were given a CPU. */
    TIMESLICES,
    /** The present CPU quota of its control group, in thousandths of a CPU. */
    QUOTA_MILLICPUS,
    /** The periods of that quota in which the group has run. */
    QUOTA_PERIODS,
    /** Those of them in which the quota ran out. */
    THROTTLED_PERIODS,
    /** The time that the group then could not run. */
    THROTTLED_NANOS,
    /** The time that all CPUs of the machine have worked. */
    BUSY_NANOS,
    /** The time that they had nothing to do. */
    IDLE_NANOS,
    /** The time that the hypervisor has withheld them. */
    STOLEN_NANOS,
    /** The time in which some task of the control group, or else the machine, waited for a disk. */
    IO_STALL_NANOS,
    /** The same for memory, as when it is read back from swap. */
    MEMORY_STALL_NANOS,
    /** The memory of the process that is in swap at present. */
    SWAPPED_BYTES,
    /** The pages that the machine has read back from swap. */
    SWAP_INS,
    /** The pages that the process has waited for, from swap or from mapped files. */
    MAJOR_FAULTS
  }

  /** The figures that are known. It reads files, so it is for workers; one at a time calls it. */
  Map<Figure, Long> read();
}
