// SPDX-License-Identifier: Apache-2.0
/** Transactions that are sent as plain commands, so that the caller decides on each request. */
package io.tapdb.harness.transaction;
