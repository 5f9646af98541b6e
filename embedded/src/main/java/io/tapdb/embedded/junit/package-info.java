// SPDX-License-Identifier: Apache-2.0
/** Embedded sets for tests with JUnit 5 or 6, which the program brings itself. */
package io.tapdb.embedded.junit;
