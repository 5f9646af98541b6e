// SPDX-License-Identifier: Apache-2.0
/**
 * A replica set inside a Java program; start at {@link io.tapdb.embedded.EmbeddedTapDb}. These
 * classes need only the JDK, and are all that the program and the nodes share.
 */
package io.tapdb.embedded;
