// SPDX-License-Identifier: Apache-2.0
/**
 * Rules for the whole project that need its classes. {@code LayersTest} checks the dependencies
 * between modules and packages, {@code DocsTest} that the docs match the code. The rules that only
 * read sources are in {@code testkit}, the first module, so that they fail early.
 */
package io.tapdb.acceptance.rules;
