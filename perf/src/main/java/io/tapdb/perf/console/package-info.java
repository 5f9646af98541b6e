// SPDX-License-Identifier: Apache-2.0
/** What an open page of the console costs the node that serves it. */
package io.tapdb.perf.console;
