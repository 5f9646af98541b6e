// SPDX-License-Identifier: Apache-2.0
package io.tapdb.engine.plan;

import io.tapdb.document.sort.Spill;

/**
 * The memory limit of a sort or a group stage.
 *
 * @param bytes heap memory
 * @param spill disk space for the rest, or null if it must not spill
 */
public record SortMemory(long bytes, Spill spill) {}
