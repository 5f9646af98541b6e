// SPDX-License-Identifier: Apache-2.0
/** Real processes in network namespaces, joined by lines with a rate, a delay and loss. */
@NullMarked
package io.tapdb.harness.lab;

import org.jspecify.annotations.NullMarked;
