// SPDX-License-Identifier: Apache-2.0
/** What the search for damage and the comparison of members cost a set. */
package io.tapdb.perf.checks;
