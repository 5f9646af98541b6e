// SPDX-License-Identifier: Apache-2.0
package io.tapdb.document.search.text;

import java.util.List;

/** A clause of the operator {@code span}, which matches stretches of positions in one field. */
public sealed interface Span {
  /** The positions of a term. */
  record Word(SearchPath path, String query) implements Span {}

  /** The stretches that end within the first positions. */
  record First(Span span, int end) implements Span {}

  /** The stretches in which all clauses lie at most {@code slop} positions apart. */
  record Near(List<Span> clauses, int slop, boolean inOrder) implements Span {}

  /** The stretches of any clause. */
  record Or(List<Span> clauses) implements Span {}

  /** The stretches of one clause that overlap none of another. */
  record Subtract(Span include, Span exclude) implements Span {}

  /** The little stretches that lie in big ones if {@code inner}, and otherwise those big ones. */
  record Contains(Span little, Span big, boolean inner) implements Span {}
}
