// SPDX-License-Identifier: Apache-2.0
/** Copies between clusters, with real processes and the tools. */
package io.tapdb.acceptance.copying;
