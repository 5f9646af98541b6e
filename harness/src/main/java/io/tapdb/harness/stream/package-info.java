// SPDX-License-Identifier: Apache-2.0
/** Change streams that are read with plain commands, so that the caller decides on each request. */
package io.tapdb.harness.stream;
