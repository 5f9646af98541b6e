// SPDX-License-Identifier: Apache-2.0
/** Nodes on narrow and dead lines, in network namespaces. */
package io.tapdb.acceptance.lines;
