// SPDX-License-Identifier: Apache-2.0
/** Nodes and tools as child processes. Start with {@link io.tapdb.harness.node.NodeUnderTest}. */
package io.tapdb.harness.node;
