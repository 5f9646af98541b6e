// SPDX-License-Identifier: Apache-2.0
/** Load generators, their documents, and their results. */
package io.tapdb.harness.load;
