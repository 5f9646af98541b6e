// SPDX-License-Identifier: Apache-2.0
/** Real processes in network namespaces, joined by lines with a rate, a delay and loss. */
package io.tapdb.harness.lab;
