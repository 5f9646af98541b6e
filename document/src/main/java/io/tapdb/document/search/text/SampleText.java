// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.search.text;

import java.util.List;

/**
 * A text whose tokens a user wants to see, and the field that it is meant for.
 *
 * @param type {@code string}, {@code autocomplete} or {@code token}; null for the first of them
 *     that the field has
 * @param multi the name of another analysis of a string, or null
 */
public record SampleText(String text, String path, String type, String multi) {
  /** The types of fields that make tokens of a text. */
  public static final List<String> TYPES = List.of("string", "autocomplete", "token");
}
