// SPDX-License-Identifier: Apache-2.0
/** Hands definitions and queries to the parser of their type. */
package io.tapdb.document.search.syntax;
