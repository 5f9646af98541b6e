// SPDX-License-Identifier: Apache-2.0
/**
 * Regular expressions of users: PCRE syntax, executed by the JDK's matcher.
 *
 * <p>{@link io.tapdb.document.regex.RegexProgram} is a compiled pattern. {@code PcreTranslator}
 * translates the syntax item by item, with {@code PcreCharacterClasses} for character classes and
 * {@code PcreReferences} for groups. {@code LiteralPrefix} collects from it how matches begin, and
 * {@code InterruptibleText} makes a running match interruptible.
 */
package io.tapdb.document.regex;
