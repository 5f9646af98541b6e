// SPDX-License-Identifier: Apache-2.0
/** Runs {@code tapdb migrate} as a process and reads its reports. */
package io.tapdb.harness.migrate;
