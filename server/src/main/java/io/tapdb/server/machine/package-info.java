// SPDX-License-Identifier: Apache-2.0
/**
 * Reads what Linux tells of the process and its machine, in {@code /proc} and in control groups.
 * Start at {@link io.tapdb.server.machine.LinuxMachine}.
 */
@NullMarked
package io.tapdb.server.machine;

import org.jspecify.annotations.NullMarked;
