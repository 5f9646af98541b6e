// SPDX-License-Identifier: Apache-2.0
/** What transactions cost. */
package io.tapdb.perf.transaction;
