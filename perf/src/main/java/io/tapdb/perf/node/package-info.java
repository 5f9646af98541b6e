// SPDX-License-Identifier: Apache-2.0
/** Ends the processes and removes the files that an interrupted benchmark would leave behind. */
package io.tapdb.perf.node;
